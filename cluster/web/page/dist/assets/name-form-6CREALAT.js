import{a as b}from"./chunk-B4RRR3A5.js";import{a as r,d as u,f as c,s as v,sa as f,x as h}from"./chunk-3F7Z6WTU.js";import{a as i,b as a,c as d,g as l,h as n,u as m}from"./chunk-XUZFRRU7.js";var w="/v1/leaderboard/me",o,e=class extends b{constructor(){super(...arguments);this.saved=null;d(this,o,new f(()=>v(w)))}firstUpdated(){a(this,o).start()}render(){if(this.saved)return r`<p>${m(l`You are on the leaderboard as ${r`<bdi>${this.saved}</bdi>`}.`)}</p>`;if(a(this,o).value?.name!==null)return"";let s=async()=>{this.saved=(await h(w,{name:this.field("own-name").value})).name},p=t=>t.stopPropagation();return r`<label for="own-name" class="soft">${n("Your name on the public leaderboard (optional)")}</label>
      <p class="with-button" @input=${p} @change=${p}>
        <input
          type="text"
          id="own-name"
          autocomplete="nickname"
          @keydown=${t=>t.key==="Enter"&&!t.isComposing&&this.act(s)(t)}
        />
        ${this.button(n("Save"),s)}
      </p>
      ${this.alert()}`}};o=new WeakMap,i([c()],e.prototype,"saved",2),e=i([u("name-form")],e);export{e as NameForm};
