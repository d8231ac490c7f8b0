import{a as b}from"./chunk-TT2NUQAY.js";import{a,d as c,f as u,qa as f,s as h,x as v}from"./chunk-SWLZOS3K.js";import{a as r,b as i,c as m,g as d,h as n,t as l}from"./chunk-6B5VW6FX.js";var w="/v1/leaderboard/me",o,e=class extends b{constructor(){super(...arguments);this.saved=null;m(this,o,new f(()=>h(w)))}firstUpdated(){i(this,o).start()}render(){if(this.saved)return a`<p>${l(d`You are on the leaderboard as ${a`<bdi>${this.saved}</bdi>`}.`)}</p>`;if(i(this,o).value?.name!==null)return"";let s=async()=>{this.saved=(await v(w,{name:this.field("own-name").value})).name},p=t=>t.stopPropagation();return a`<label for="own-name" class="soft">${n("Your name on the public leaderboard (optional)")}</label>
      <p class="with-button" @input=${p} @change=${p}>
        <input
          type="text"
          id="own-name"
          autocomplete="nickname"
          @keydown=${t=>t.key==="Enter"&&!t.isComposing&&this.act(s)(t)}
        />
        ${this.button(n("Save"),s)}
      </p>
      ${this.alert()}`}};o=new WeakMap,r([u()],e.prototype,"saved",2),e=r([c("name-form")],e);export{e as NameForm};
