import"./chunk-HVRVXZ2H.js";import"./chunk-ASKHSF3W.js";import{f as Z}from"./chunk-NI7SLFT5.js";import"./chunk-TM2WUDPL.js";import{a as A}from"./chunk-MU2IYSV5.js";import"./chunk-4EJOF2X5.js";import"./chunk-6C6O3FD6.js";import{a as $,b as G,c as f}from"./chunk-LURBRU2V.js";import"./chunk-EYSWTGEH.js";import{b as _}from"./chunk-SSWG2F2R.js";import{F as z,H as J,I as y,M as N,U as W,V as P,Z as Q,a,b as s,c as m,d as x,e as c,ha as X,i,t as H,v as U,w as I,z as R}from"./chunk-LBEBO2O2.js";var j={give:["Give play money","It does not count as profit.","got"],appoint:["Make a moderator","A moderator runs all questions, and can ban members and give them play money.","is a moderator"],dismiss:["Dismiss as moderator","This member can still bet.","is no longer a moderator"],ban:["Ban","This cancels the member\u2019s orders, refuses new ones and hides the name. You can lift it.","is banned"],unban:["Lift the ban","The member can bet again, and the name returns.","may bet again"],forget:["Forget","This deletes the name and ends all logins, for good. The exchange\u2019s log keeps the address and the trades.","is forgotten"]},q=(h,d)=>h??`Account ${d}`,V=({name:h,partner:d,percent:e})=>i`<bdi>${q(h,d)}</bdi> (${e}%)`,S=new Map;async function K(h,d,e){let t=h+JSON.stringify(d);S.has(t)||S.set(t,U());let n=await R(h,d,S.get(t)).catch(o=>{throw o instanceof H&&o.code==="request_failed"&&S.delete(t),o});return S.delete(t),n.state==="done"?e:"This is saved, and will finish by itself. Do not repeat it."}var C,l,D,ee,te,se,ie,b=class extends A{constructor(){super(...arguments);m(this,l);this.isFounder=!1;this.changed=()=>{};m(this,C,()=>this.querySelector("dialog").close())}firstUpdated(){this.querySelector("dialog").showModal()}updated(e){(e.has("action")||e.has("link"))&&(this.querySelector("#gift")??this.querySelector("button")).focus()}render(){return i`<dialog class="panel" aria-labelledby="member" @close=${()=>this.remove()}>
      <div class="stack">
        <div class="bar">
          <h2 id="member"><bdi>${q(this.member.name,this.member.account)}</bdi></h2>
          <button class="close" aria-label="Close" @click=${s(this,C)}>✕</button>
        </div>
        ${this.link?c(this,l,te).call(this):this.action?c(this,l,se).call(this,this.action):c(this,l,ee).call(this)}
        ${this.alert()}
      </div>
    </dialog>`}};C=new WeakMap,l=new WeakSet,D=function(){let{role:e,state:t}=this.member,n=t==="banned"?"unban":"ban";return this.isFounder?e==="founder"?["give"]:t==="banned"?[n,"forget"]:["give",e==="member"?"appoint":"dismiss",n,"forget"]:e==="member"?["give",n]:[]},ee=function(){let{account:e,invitation:t,joined_at:n,cash:o,profit:T}=this.member,E=async()=>{this.link=await R(`/v1/moderation/members/${e}/recovery`,{})};return i`<p>
        Account ${e}, joined ${Q(n)}.<br />
        Cash ${y(o)}, profit ${N(T,y).text}.
        ${t?i`<br />Invitation: <bdi>${t}</bdi>`:""}
      </p>
      ${this.partner?i`<p>Among members, trades mostly with ${V(this.partner)}. <small>This counts the shares in the 20 largest trades of the last 30 days. A large part can mean that one person has both accounts.</small></p>`:""}
      ${this.isFounder?this.button("Recover a lost account",E):""}
      ${c(this,l,D).call(this).map(g=>this.button(j[g][0],async()=>this.action=g))}`},te=function(){return i`<p>
        Send this link only to the member. <b>Whoever opens it gets the account,</b> and all its other devices lose
        their access.
      </p>
      <one-time-link .link=${this.link}></one-time-link>`},se=function(e){let[t,n]=j[e];return i`<form class="stack" @submit=${this.act(()=>c(this,l,ie).call(this,e))}>
      <p><b>${t}?</b> ${n}</p>
      ${e==="give"?i`<label for="gift"><b>Amount in ${z}</b></label
              ><input type="text" id="gift" inputmode="decimal" autocomplete="off" required />`:""}
      <button class="main" ?disabled=${this.isBusy}>${this.isBusy?"One moment\u2026":"Confirm"}</button>
      ${this.button("Back",async()=>this.action=void 0)}
    </form>`},ie=async function(e){let{name:t,account:n}=this.member,o=e==="give"?P(this.field("gift").value)??0:0;if(e==="give"&&!(o>0))throw new Error("Enter an amount above 0, such as 100.");let T=`${q(t,n)} ${j[e][2]}${o?` ${J(o)}`:""}.`;this.changed(await K(`/v1/moderation/members/${n}`,{action:e,amount:W(o)},T)),s(this,C).call(this)},a([f()],b.prototype,"action",2),a([f()],b.prototype,"link",2),b=a([$("member-dialog")],b);var oe=50,ae=300,ce=5e3,le={founder:"Founder",moderator:"Moderator",member:""},k,p,O,F,v,u,r,Y,B,ne,re,w=class extends X{constructor(){super(...arguments);m(this,r);this.isFounder=!1;this.news="";m(this,k,"");m(this,p,[]);m(this,O);m(this,F);m(this,v,new _(()=>I(`/v1/moderation/partners?${s(this,r,Y)}`)));m(this,u,new _(()=>I(`/v1/moderation/members?${s(this,r,Y)}`)))}connectedCallback(){super.connectedCallback(),s(this,u).start(),s(this,v).start(),x(this,F,setInterval(()=>document.hidden||!s(this,u).isKnown||s(this,u).start(),ce))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(s(this,F))}render(){return Z("Members"),i`<section class="stack narrow">
      <div class="bar">
        <h1>Members</h1>
        <a href="/moderate">Run questions</a>
      </div>
      <input
        type="search"
        aria-label="Find a member"
        placeholder="Name or account number"
        maxlength="100"
        @input=${({target:t})=>{x(this,k,t.value),clearTimeout(s(this,O)),x(this,O,setTimeout(()=>c(this,r,B).call(this,[]),ae))}}
      />
      <p class="success" role="status">${this.news}</p>
      ${s(this,u).show(t=>c(this,r,ne).call(this,t))} ${s(this,v).show(()=>i``,0)}
      <invitation-panel class="panel stack"></invitation-panel>
      ${this.isFounder?i`<season-panel></season-panel>`:""}
    </section>`}};k=new WeakMap,p=new WeakMap,O=new WeakMap,F=new WeakMap,v=new WeakMap,u=new WeakMap,r=new WeakSet,Y=function(){return`search=${encodeURIComponent(s(this,k))}${s(this,p).length?`&cursor=${s(this,p).at(-1)}`:""}`},B=function(e){x(this,p,e),s(this,v).start(),s(this,u).start()},ne=function({data:e,next_cursor:t}){return!e.length&&!s(this,p).length?i`<p class="empty">${s(this,k)?"No member matches.":"Nobody has joined yet."}</p>`:i`<table class="members">
        <thead>
          <tr>
            <th>Member</th>
            <th>Cash</th>
            <th>Profit</th>
          </tr>
        </thead>
        <tbody>
          ${e.map(n=>c(this,r,re).call(this,n))}
        </tbody>
      </table>
      ${s(this,p).length?i`<button @click=${()=>c(this,r,B).call(this,s(this,p).slice(0,-1))}>Newer members</button>`:""}
      ${t?i`<button @click=${()=>c(this,r,B).call(this,[...s(this,p),t])}>Older members</button>`:""}`},re=function(e){let t=s(this,v).value?.data.find(({account:g})=>g===e.account),n=g=>{this.news=g,s(this,u).start()},o=()=>this.append(Object.assign(new b,{member:e,partner:t,changed:n,isFounder:this.isFounder})),{text:T,tone:E}=N(e.profit,y);return i`<tr>
      <td>
        <button class="plain link" @click=${o}><bdi>${q(e.name,e.account)}</bdi></button>
        <small>${e.state==="banned"?"Banned":le[e.role]}</small>
        ${t&&t.percent>=oe?i`<p class="soft">Trades mostly with ${V(t)}</p>`:""}
      </td>
      <td>${y(e.cash)}</td>
      <td class=${E}>${T}</td>
    </tr>`},a([G({attribute:!1})],w.prototype,"isFounder",2),a([f()],w.prototype,"news",2),w=a([$("members-page")],w);var L=class extends A{render(){let d=async()=>{this.link=await R("/v1/moderation/invitations",{})};return i`<h2>Invitations</h2>
      ${this.link?i`<one-time-link .link=${this.link}></one-time-link>`:""}
      ${this.button(this.link?"Invite another person":"Invite one person",d)} ${this.alert()}`}};a([f()],L.prototype,"link",2),L=a([$("invitation-panel")],L);var M=class extends A{constructor(){super(...arguments);this.news=""}render(){let e=async()=>{let t={name:this.field("season").value,top_up:this.field("top-up").checked};this.news="",this.news=await K("/v1/moderation/seasons",t,`The season ${t.name} has begun.`),this.querySelector("form").reset()};return i`<form class="panel stack" @submit=${this.act(e)}>
      <h2>New season</h2>
      <p>The leaderboard starts from zero. Cash and shares stay.</p>
      <label for="season"><b>Name of the season</b></label>
      <input type="text" id="season" required maxlength="40" autocomplete="off" />
      <label class="tick"
        ><input type="checkbox" id="top-up" checked /> Top everybody up to what a new member gets, counting
        shares</label
      >
      <button ?disabled=${this.isBusy}>${this.isBusy?"One moment\u2026":"Begin the season"}</button>
      <p class="success" role="status">${this.news}</p>
      ${this.alert()}
    </form>`}};a([f()],M.prototype,"news",2),M=a([$("season-panel")],M);export{L as InvitationPanel,w as MembersPage,M as SeasonPanel};
