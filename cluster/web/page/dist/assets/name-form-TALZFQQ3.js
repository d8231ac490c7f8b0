import{a as h}from"./chunk-HAYDKPGL.js";import"./chunk-55TKB7AE.js";import"./chunk-22JW2IEE.js";import"./chunk-TDMC75YQ.js";import{a as d,c as l}from"./chunk-YUGXYYUZ.js";import{b as u}from"./chunk-BXUDQWXJ.js";import{J as m,O as c,a as o,b as n,c as p,i as r}from"./chunk-5PQNY5ZP.js";var v="/v1/leaderboard/me",a,t=class extends h{constructor(){super(...arguments);this.saved=null;p(this,a,new u(()=>m(v)))}firstUpdated(){n(this,a).start()}render(){if(this.saved)return r`<p>You are on the leaderboard as <bdi>${this.saved}</bdi>.</p>`;if(n(this,a).value?.name!==null)return"";let i=async()=>{this.saved=(await c(v,{name:this.field("own-name").value})).name},s=e=>e.stopPropagation();return r`<label for="own-name" class="soft">Your name on the public leaderboard (optional)</label>
      <p class="with-button" @input=${s} @change=${s}>
        <input
          type="text"
          id="own-name"
          autocomplete="nickname"
          @keydown=${e=>e.key==="Enter"&&!e.isComposing&&this.act(i)(e)}
        />
        ${this.button("Save",i)}
      </p>
      ${this.alert()}`}};a=new WeakMap,o([l()],t.prototype,"saved",2),t=o([d("name-form")],t);export{t as NameForm};
