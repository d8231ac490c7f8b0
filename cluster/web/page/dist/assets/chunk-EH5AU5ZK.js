import{a as w}from"./chunk-XZWFM3DE.js";import{a as i,d as u,e as c,f as h,s as v,ta as b,y as f}from"./chunk-V7LE6ZEI.js";import{a as r,b as a,c as p,g as d,h as n,u as m}from"./chunk-QR4VDYGK.js";var g="/v1/leaderboard/me",o,t=class extends w{constructor(){super(...arguments);this.label=n("Your name on the public leaderboard (optional)");this.saved=null;p(this,o,new b(()=>v(g)))}firstUpdated(){a(this,o).start()}render(){if(this.saved)return i`<p>${m(d`You are on the leaderboard as ${i`<bdi>${this.saved}</bdi>`}.`)}</p>`;if(a(this,o).value?.name!==null)return"";let s=async()=>{this.saved=(await f(g,{name:this.field("own-name").value})).name},l=e=>e.stopPropagation();return i`<label for="own-name" class="soft">${this.label}</label>
      <p class="with-button" @input=${l} @change=${l}>
        <input
          type="text"
          id="own-name"
          autocomplete="nickname"
          @keydown=${e=>e.key==="Enter"&&!e.isComposing&&this.act(s)(e)}
        />
        ${this.button(n("Save"),s)}
      </p>
      ${this.alert()}`}};o=new WeakMap,r([c({attribute:!1})],t.prototype,"label",2),r([h()],t.prototype,"saved",2),t=r([u("name-form")],t);export{t as a};
