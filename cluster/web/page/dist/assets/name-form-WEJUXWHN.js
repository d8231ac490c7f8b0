import{a as b}from"./chunk-X5SCEEPZ.js";import"./chunk-CTVSU7OO.js";import"./chunk-4RINGGLB.js";import"./chunk-DIKIV4VE.js";import{a as c,c as u}from"./chunk-7PSHVWQZ.js";import{b as f}from"./chunk-IBJBJN4F.js";import{E as h,J as v,c as a}from"./chunk-P5E4SSGA.js";import{a as r,b as i,c as m,g as d,h as n,s as l}from"./chunk-3X76MOMO.js";var w="/v1/leaderboard/me",o,t=class extends b{constructor(){super(...arguments);this.saved=null;m(this,o,new f(()=>h(w)))}firstUpdated(){i(this,o).start()}render(){if(this.saved)return a`<p>${l(d`You are on the leaderboard as ${a`<bdi>${this.saved}</bdi>`}.`)}</p>`;if(i(this,o).value?.name!==null)return"";let s=async()=>{this.saved=(await v(w,{name:this.field("own-name").value})).name},p=e=>e.stopPropagation();return a`<label for="own-name" class="soft">${n("Your name on the public leaderboard (optional)")}</label>
      <p class="with-button" @input=${p} @change=${p}>
        <input
          type="text"
          id="own-name"
          autocomplete="nickname"
          @keydown=${e=>e.key==="Enter"&&!e.isComposing&&this.act(s)(e)}
        />
        ${this.button(n("Save"),s)}
      </p>
      ${this.alert()}`}};o=new WeakMap,r([u()],t.prototype,"saved",2),t=r([c("name-form")],t);export{t as NameForm};
