import{a as F}from"./chunk-XZWFM3DE.js";import{E as q,G as x,H as v,N as P,Q as R,R as C,X as O,a as s,d as T,f,p as A,r as S,w as g}from"./chunk-V7LE6ZEI.js";import{a as h,b as p,c as b,e as c,m as w,n as u}from"./chunk-QR4VDYGK.js";var y={give:["Give play money","It does not count as profit. All members can see the gift.","got"],appoint:["Make a moderator","A moderator runs all questions, and can ban members and give them play money.","is a moderator"],dismiss:["Dismiss as moderator","Their invitations, waiting actions and unpaid results end. They can still bet.","is no longer a moderator"],ban:["Ban","This cancels the member\u2019s orders, refuses new ones and hides the name. You can lift it.","is banned"],unban:["Lift the ban","The member can bet again, and the name returns.","may bet again"],forget:["Forget","This permanently deletes the name and ends all logins. The exchange\u2019s log keeps the address and the trades.","is forgotten"]},$=(a,o)=>a??`Account ${o}`,N=({name:a,partner:o,percent:e})=>s`<bdi>${$(a,o)}</bdi> (${e}%)`;async function V(a,o,e){let t=`request ${a} ${JSON.stringify(o)}`,n=w(t)?.key??S();u(t,{key:n});let r=await g(a,o,n).catch(m=>{throw m instanceof A&&m.code==="request_failed"&&u(t),m});return u(t),r.state==="done"?e:"This is saved, and will finish by itself. Do not repeat it."}var l,i,j,B,E,I,L,d=class extends F{constructor(){super(...arguments);b(this,i);this.isFounder=!1;this.changed=()=>{};b(this,l,()=>this.querySelector("dialog").close())}firstUpdated(){this.querySelector("dialog").showModal()}updated(e){(e.has("action")||e.has("link"))&&(this.querySelector("#gift")??this.querySelector("button")).focus()}render(){return s`<dialog class="panel" aria-labelledby="member" @close=${()=>this.remove()}>
      <div class="stack">
        <div class="bar">
          <h2 id="member"><bdi>${$(this.member.name,this.member.account)}</bdi></h2>
          <button class="close" aria-label="Close" @click=${p(this,l)}>✕</button>
        </div>
        ${this.link?c(this,i,E).call(this):this.action?c(this,i,I).call(this,this.action):c(this,i,B).call(this)}
        ${this.alert()}
      </div>
    </dialog>`}};l=new WeakMap,i=new WeakSet,j=function(){let{role:e,state:t}=this.member,n=t==="banned"?"unban":"ban";return this.isFounder?e==="founder"?["give"]:t==="banned"?[n,"forget"]:["give",e==="member"?"appoint":"dismiss",n,"forget"]:e==="member"?["give",n]:[]},B=function(){let{account:e,invitation:t,joined_at:n,cash:r,profit:m}=this.member,M=async()=>{this.link=await g(`/v1/moderation/members/${e}/recovery`,{})};return s`<p>
        Account ${e}, joined ${O(n)}.<br />
        Cash ${v(r)}, profit ${P(m,v).text}.
        ${t?s`<br />Invitation: <bdi>${t}</bdi>`:""}
      </p>
      ${this.partner?s`<p>Among members, trades mostly with ${N(this.partner)}. <small>This counts the shares in the 20 largest trades of the last 30 days. A large part can mean that one person has both accounts.</small></p>`:""}
      ${this.isFounder?this.button("Recover a lost account",M):""}
      ${c(this,i,j).call(this).map(k=>this.button(y[k][0],async()=>this.action=k))}`},E=function(){return s`<p>
        Send this link only to the member. <b>Whoever opens it gets the account,</b> and all its other devices lose
        their access.
      </p>
      <one-time-link .link=${this.link}></one-time-link>`},I=function(e){let[t,n]=y[e];return s`<form class="stack" @submit=${this.act(()=>c(this,i,L).call(this,e))}>
      <p><b>${t}?</b> ${n}</p>
      ${e==="give"?s`<label for="gift"><b>Amount in ${q}</b></label
              ><input type="text" id="gift" inputmode="decimal" autocomplete="off" required />`:""}
      <button class="main read-first" ?disabled=${this.isBusy}>${this.isBusy?"One moment\u2026":"Confirm"}</button>
      ${this.button("Back",async()=>this.action=void 0)}
    </form>`},L=async function(e){let{name:t,account:n}=this.member,r=e==="give"?C(this.field("gift").value)??0:0;if(e==="give"&&!(r>0))throw new Error("Enter an amount above 0, such as 100.");let m=`${$(t,n)} ${y[e][2]}${r?` ${x(r)}`:""}.`;this.changed(await V(`/v1/moderation/members/${n}`,{action:e,amount:R(r)},m)),p(this,l).call(this)},h([f()],d.prototype,"action",2),h([f()],d.prototype,"link",2),d=h([T("member-dialog")],d);export{$ as a,N as b,V as c,d};
