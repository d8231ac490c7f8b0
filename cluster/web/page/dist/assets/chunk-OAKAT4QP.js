import{a as F}from"./chunk-RJSRNDHF.js";import{B as S,D as x,E as v,I as q,L as R,M as P,S as C,a,d as k,f,p as T,r as A,v as g}from"./chunk-RMJZZPJO.js";import{a as h,b as p,c as b,e as m}from"./chunk-TFBKVSUY.js";var y={give:["Give play money","It does not count as profit. All members can see the gift.","got"],appoint:["Make a moderator","A moderator runs all questions, and can ban members and give them play money.","is a moderator"],dismiss:["Dismiss as moderator","Their invitations, waiting actions and unpaid results end. They can still bet.","is no longer a moderator"],ban:["Ban","This cancels the member\u2019s orders, refuses new ones and hides the name. You can lift it.","is banned"],unban:["Lift the ban","The member can bet again, and the name returns.","may bet again"],forget:["Forget","This permanently deletes the name and ends all logins. The exchange\u2019s log keeps the address and the trades.","is forgotten"]},$=(r,o)=>r??`Account ${o}`,L=({name:r,partner:o,percent:e})=>a`<bdi>${$(r,o)}</bdi> (${e}%)`,d=new Map;async function N(r,o,e){let t=r+JSON.stringify(o);d.has(t)||d.set(t,A());let n=await g(r,o,d.get(t)).catch(s=>{throw s instanceof T&&s.code==="request_failed"&&d.delete(t),s});return d.delete(t),n.state==="done"?e:"This is saved, and will finish by itself. Do not repeat it."}var l,i,M,O,j,B,E,c=class extends F{constructor(){super(...arguments);b(this,i);this.isFounder=!1;this.changed=()=>{};b(this,l,()=>this.querySelector("dialog").close())}firstUpdated(){this.querySelector("dialog").showModal()}updated(e){(e.has("action")||e.has("link"))&&(this.querySelector("#gift")??this.querySelector("button")).focus()}render(){return a`<dialog class="panel" aria-labelledby="member" @close=${()=>this.remove()}>
      <div class="stack">
        <div class="bar">
          <h2 id="member"><bdi>${$(this.member.name,this.member.account)}</bdi></h2>
          <button class="close" aria-label="Close" @click=${p(this,l)}>✕</button>
        </div>
        ${this.link?m(this,i,j).call(this):this.action?m(this,i,B).call(this,this.action):m(this,i,O).call(this)}
        ${this.alert()}
      </div>
    </dialog>`}};l=new WeakMap,i=new WeakSet,M=function(){let{role:e,state:t}=this.member,n=t==="banned"?"unban":"ban";return this.isFounder?e==="founder"?["give"]:t==="banned"?[n,"forget"]:["give",e==="member"?"appoint":"dismiss",n,"forget"]:e==="member"?["give",n]:[]},O=function(){let{account:e,invitation:t,joined_at:n,cash:s,profit:u}=this.member,I=async()=>{this.link=await g(`/v1/moderation/members/${e}/recovery`,{})};return a`<p>
        Account ${e}, joined ${C(n)}.<br />
        Cash ${v(s)}, profit ${q(u,v).text}.
        ${t?a`<br />Invitation: <bdi>${t}</bdi>`:""}
      </p>
      ${this.partner?a`<p>Among members, trades mostly with ${L(this.partner)}. <small>This counts the shares in the 20 largest trades of the last 30 days. A large part can mean that one person has both accounts.</small></p>`:""}
      ${this.isFounder?this.button("Recover a lost account",I):""}
      ${m(this,i,M).call(this).map(w=>this.button(y[w][0],async()=>this.action=w))}`},j=function(){return a`<p>
        Send this link only to the member. <b>Whoever opens it gets the account,</b> and all its other devices lose
        their access.
      </p>
      <one-time-link .link=${this.link}></one-time-link>`},B=function(e){let[t,n]=y[e];return a`<form class="stack" @submit=${this.act(()=>m(this,i,E).call(this,e))}>
      <p><b>${t}?</b> ${n}</p>
      ${e==="give"?a`<label for="gift"><b>Amount in ${S}</b></label
              ><input type="text" id="gift" inputmode="decimal" autocomplete="off" required />`:""}
      <button class="main" ?disabled=${this.isBusy}>${this.isBusy?"One moment\u2026":"Confirm"}</button>
      ${this.button("Back",async()=>this.action=void 0)}
    </form>`},E=async function(e){let{name:t,account:n}=this.member,s=e==="give"?P(this.field("gift").value)??0:0;if(e==="give"&&!(s>0))throw new Error("Enter an amount above 0, such as 100.");let u=`${$(t,n)} ${y[e][2]}${s?` ${x(s)}`:""}.`;this.changed(await N(`/v1/moderation/members/${n}`,{action:e,amount:R(s)},u)),p(this,l).call(this)},h([f()],c.prototype,"action",2),h([f()],c.prototype,"link",2),c=h([k("member-dialog")],c);export{$ as a,L as b,N as c,c as d};
