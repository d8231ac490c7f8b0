import"./chunk-S4HXWJS3.js";import"./chunk-6F2GYNBI.js";import{f as X}from"./chunk-X2Q532TF.js";import"./chunk-DKZMGHHE.js";import{a as A}from"./chunk-AF5BL3YN.js";import"./chunk-WIGIYR4R.js";import"./chunk-CGMUSXY2.js";import{a as g,b as Y,c as f}from"./chunk-IP2CGE5O.js";import"./chunk-DT2EU6QP.js";import{E as U,G as z,H as $,L as N,La as j,T as J,U as W,Y as P,a as r,b as s,c as d,d as x,e as a,ga as Q,i as n,s as G,u as H,v as I,y as R}from"./chunk-35HFKBLV.js";var V={give:["Give play money","It does not count as profit.","got"],appoint:["Make a moderator","A moderator runs all questions, and can ban members and give them play money.","is a moderator"],dismiss:["Dismiss as moderator","This member can still bet.","is no longer a moderator"],ban:["Ban","This cancels the member\u2019s orders, refuses new ones and hides the name. You can lift it.","is banned"],unban:["Lift the ban","The member can bet again, and the name returns.","may bet again"],forget:["Forget","This deletes the name and ends all logins, for good. The exchange\u2019s log keeps the address and the trades.","is forgotten"]},C=(m,l)=>m??`Account ${l}`,_=({name:m,partner:l,percent:e})=>n`<bdi>${C(m,l)}</bdi> (${e}% of all shares)`,S=new Map;async function K(m,l,e){let t=m+JSON.stringify(l);S.has(t)||S.set(t,H());let i=await R(m,l,S.get(t)).catch(o=>{throw o instanceof G&&o.status==="rejected"&&S.delete(t),o});return S.delete(t),i.state==="done"?e:"This is saved, and will finish by itself. Do not repeat it."}var L,c,Z,D,ee,te,se,b=class extends A{constructor(){super(...arguments);d(this,c);this.isFounder=!1;this.changed=()=>{};d(this,L,()=>this.querySelector("dialog").close())}firstUpdated(){this.querySelector("dialog").showModal()}updated(e){(e.has("action")||e.has("link"))&&(this.querySelector("#gift")??this.querySelector("button")).focus()}render(){return n`<dialog class="panel" aria-labelledby="member" @close=${()=>this.remove()}>
      <div class="stack">
        <div class="bar">
          <h2 id="member"><bdi>${C(this.member.name,this.member.account)}</bdi></h2>
          <button class="close" aria-label="Close" @click=${s(this,L)}>✕</button>
        </div>
        ${this.link?a(this,c,ee).call(this):this.action?a(this,c,te).call(this,this.action):a(this,c,D).call(this)}
        ${this.alert()}
      </div>
    </dialog>`}};L=new WeakMap,c=new WeakSet,Z=function(){let{role:e,state:t}=this.member,i=t==="banned"?"unban":"ban";return this.isFounder?e==="founder"?["give"]:t==="banned"?[i,"forget"]:["give",e==="member"?"appoint":"dismiss",i,"forget"]:e==="member"?["give",i]:[]},D=function(){let{account:e,invitation:t,joined_at:i,cash:o,profit:T}=this.member,E=async()=>{this.link=await R(`/v1/moderation/members/${e}/recovery`,{})};return n`<p>
        Account ${e}, joined ${P(i)}.<br />
        Cash ${$(o)}, profit ${N(T,$).text}.
        ${t?n`<br />Invitation: <bdi>${t}</bdi>`:""}
      </p>
      ${this.partner?n`<p>Among members, trades mostly with ${_(this.partner)}. <small>This counts the last 30 days. A large part can mean that one person has both accounts.</small></p>`:""}
      ${this.isFounder?this.button("Recover a lost account",E):""}
      ${a(this,c,Z).call(this).map(v=>this.button(V[v][0],async()=>this.action=v))}`},ee=function(){return n`<p>
        Send this link only to the member. <b>Whoever opens it gets the account,</b> and all its other devices lose
        their access.
      </p>
      <one-time-link .link=${this.link}></one-time-link>`},te=function(e){let[t,i]=V[e];return n`<form class="stack" @submit=${this.act(()=>a(this,c,se).call(this,e))}>
      <p><b>${t}?</b> ${i}</p>
      ${e==="give"?n`<label for="gift"><b>Amount in ${U}</b></label
              ><input type="text" id="gift" inputmode="decimal" autocomplete="off" required />`:""}
      <button class="main" ?disabled=${this.isBusy}>${this.isBusy?"One moment\u2026":"Confirm"}</button>
      ${this.button("Back",async()=>this.action=void 0)}
    </form>`},se=async function(e){let{name:t,account:i}=this.member,o=e==="give"?W(this.field("gift").value)??0:0;if(e==="give"&&!(o>0))throw new Error("Enter an amount above 0, such as 100.");let T=`${C(t,i)} ${V[e][2]}${o?` ${z(o)}`:""}.`;this.changed(await K(`/v1/moderation/members/${i}`,{action:e,amount:J(o)},T)),s(this,L).call(this)},r([f()],b.prototype,"action",2),r([f()],b.prototype,"link",2),b=r([g("member-dialog")],b);var oe=50,re=300,ae=5e3,ce={founder:"Founder",moderator:"Moderator",member:""},w,h,q,F,k,u,p,B,ne,ie,y=class extends Q{constructor(){super(...arguments);d(this,p);this.isFounder=!1;this.news="";d(this,w,"");d(this,h,[]);d(this,q);d(this,F);d(this,k,new j(()=>I("/v1/moderation/partners")));d(this,u,new j(()=>{let e=s(this,h).length?`&cursor=${s(this,h).at(-1)}`:"";return I(`/v1/moderation/members?search=${encodeURIComponent(s(this,w))}${e}`)}))}connectedCallback(){super.connectedCallback(),s(this,u).start(),s(this,k).start(),x(this,F,setInterval(()=>document.hidden||!s(this,u).isKnown||s(this,u).start(),ae))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(s(this,F))}render(){return X("Members"),n`<section class="stack narrow">
      <div class="bar">
        <h1>Members</h1>
        <a href="/moderate">Run questions</a>
      </div>
      <input
        type="search"
        aria-label="Find a member"
        placeholder="Name or account number"
        maxlength="100"
        @input=${({target:t})=>{x(this,w,t.value),clearTimeout(s(this,q)),x(this,q,setTimeout(()=>a(this,p,B).call(this,[]),re))}}
      />
      <p class="news" role="status">${this.news}</p>
      ${s(this,u).show(t=>a(this,p,ne).call(this,t))} ${s(this,k).show(()=>n``,0)}
      <invitation-panel class="panel stack"></invitation-panel>
      ${this.isFounder?n`<season-panel></season-panel>`:""}
    </section>`}};w=new WeakMap,h=new WeakMap,q=new WeakMap,F=new WeakMap,k=new WeakMap,u=new WeakMap,p=new WeakSet,B=function(e){x(this,h,e),s(this,u).start()},ne=function({data:e,next_cursor:t}){return!e.length&&!s(this,h).length?n`<p class="empty">${s(this,w)?"No member matches.":"Nobody has joined yet."}</p>`:n`<table class="members">
        <thead>
          <tr>
            <th>Member</th>
            <th>Cash</th>
            <th>Profit</th>
          </tr>
        </thead>
        <tbody>
          ${e.map(i=>a(this,p,ie).call(this,i))}
        </tbody>
      </table>
      ${s(this,h).length?n`<button @click=${()=>a(this,p,B).call(this,s(this,h).slice(0,-1))}>Newer members</button>`:""}
      ${t?n`<button @click=${()=>a(this,p,B).call(this,[...s(this,h),t])}>Older members</button>`:""}`},ie=function(e){let t=s(this,k).value?.data.find(({account:v})=>v===e.account),i=v=>{this.news=v,s(this,u).start()},o=()=>this.append(Object.assign(new b,{member:e,partner:t,changed:i,isFounder:this.isFounder})),{text:T,tone:E}=N(e.profit,$);return n`<tr>
      <td>
        <button class="plain link" @click=${o}><bdi>${C(e.name,e.account)}</bdi></button>
        <small>${e.state==="banned"?"Banned":ce[e.role]}</small>
        ${t&&t.percent>=oe?n`<p class="soft">Trades mostly with ${_(t)}</p>`:""}
      </td>
      <td>${$(e.cash)}</td>
      <td class=${E}>${T}</td>
    </tr>`},r([Y({attribute:!1})],y.prototype,"isFounder",2),r([f()],y.prototype,"news",2),y=r([g("members-page")],y);var M=class extends A{render(){let l=async()=>{this.link=await R("/v1/moderation/invitations",{})};return n`<h2>Invitations</h2>
      ${this.link?n`<one-time-link .link=${this.link}></one-time-link>`:""}
      ${this.button(this.link?"Invite another person":"Invite one person",l)} ${this.alert()}`}};r([f()],M.prototype,"link",2),M=r([g("invitation-panel")],M);var O=class extends A{constructor(){super(...arguments);this.news=""}render(){let e=async()=>{let t={name:this.field("season").value,top_up:this.field("top-up").checked};this.news="",this.news=await K("/v1/moderation/seasons",t,`The season ${t.name} has begun.`),this.querySelector("form").reset()};return n`<form class="panel stack" @submit=${this.act(e)}>
      <h2>New season</h2>
      <p>The leaderboard starts from zero. Cash and shares stay.</p>
      <label for="season"><b>Name of the season</b></label>
      <input type="text" id="season" required maxlength="40" autocomplete="off" />
      <label class="tick"
        ><input type="checkbox" id="top-up" checked /> Top everybody up to what a new member gets, counting
        shares</label
      >
      <button ?disabled=${this.isBusy}>${this.isBusy?"One moment\u2026":"Begin the season"}</button>
      <p class="news" role="status">${this.news}</p>
      ${this.alert()}
    </form>`}};r([f()],O.prototype,"news",2),O=r([g("season-panel")],O);export{M as InvitationPanel,y as MembersPage,O as SeasonPanel};
