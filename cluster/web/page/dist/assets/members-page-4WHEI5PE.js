import"./chunk-EH5AU5ZK.js";import{a as H,b as K,c as J,d as Q}from"./chunk-22YOR6DD.js";import"./chunk-U44PFHI2.js";import"./chunk-ZBROO2HV.js";import{a as N}from"./chunk-XZWFM3DE.js";import{a as X}from"./chunk-BDZ2MIJM.js";import{H as C,Ha as G,K as q,N as W,Vb as g,_ as z,a as s,d as w,e as L,f as k,n as D,s as u,ta as T,w as A,y as U}from"./chunk-V7LE6ZEI.js";import{a as l,b as e,c as a,d as $,e as n}from"./chunk-QR4VDYGK.js";var B="/v1/moderation/invitations",rt=10,at={title:"Admit only invited people?",effect:"New members then need an invitation, and strangers see no questions. Present members stay.",action:"Admit only invited people"},lt={title:"Let everybody join?",effect:"Anybody can then see all questions and the leaderboard, and join more than once.",action:"Let everybody join"},v,p,o,Z,P,tt,M,et,it,b=class extends N{constructor(){super(...arguments);a(this,o);this.isFounder=!1;a(this,v,new T(()=>u("/v1/play")));a(this,p,new X(t=>u(`${B}?limit=${rt}&${t}`)))}firstUpdated(){e(this,v).start(),e(this,p).load()}render(){return s`<h2>Who may join</h2>
      ${e(this,v).show(({invitation_only:t})=>t?n(this,o,P).call(this):n(this,o,Z).call(this),2)}
      ${this.alert()}
      ${e(this,p).isEmpty?"":s`<h3>${this.isFounder?"Invitations":"Your invitations"} that still work</h3>
              ${e(this,p).show(t=>n(this,o,tt).call(this,t))}`}`}};v=new WeakMap,p=new WeakMap,o=new WeakSet,Z=function(){return s`<p>
        <b>Everybody can join,</b> without an invitation. Send people this site’s address.
        ${this.isFounder?"":"Only the founder can change that."}
      </p>
      ${this.isFounder?this.button("Require invitations",()=>n(this,o,M).call(this,!0)):""}`},P=function(){return s`<p><b>Only invited people can join,</b> and only members see the questions.</p>
      ${this.isFounder?this.button("Open to everybody",()=>n(this,o,M).call(this,!1)):""}
      <form class="stack" @submit=${this.act(()=>n(this,o,et).call(this))}>
        <label for="invited"><b>Whom the invitation is for (optional)</b></label>
        <input type="text" id="invited" maxlength="60" autocomplete="off" />
        <button ?disabled=${this.isBusy}>${this.link?"Invite another person":"Invite one person"}</button>
      </form>
      ${this.link?s`<one-time-link .link=${this.link}></one-time-link>`:""}`},tt=function(t){let{code:i,label:m,places:O,used:_,expires_at:I}=t;return s`<li class="with-button">
      <p>
        <b><bdi>${m||"No label"}</bdi></b> <code>${i}</code><br />
        <small>
          ${O===1?"For one person":`${q(_)} of ${q(O)} places are used`} ·
          ${I?`until ${z(I)}`:"never expires"}
        </small>
      </p>
      ${this.button("Revoke",()=>n(this,o,it).call(this,t))}
    </li>`},M=async function(t){await g(t?at:lt)&&await U("/v1/moderation/joining",{invitation_only:t}).finally(()=>e(this,v).start())},et=async function(){let t=this.field("invited");try{this.link=await A(`${B}?label=${encodeURIComponent(t.value)}`,{}),t.value=""}finally{e(this,p).load([])}},it=async function({code:t}){await g({title:`Revoke ${t}?`,effect:"Nobody can join with it any more. Those who have used it stay.",action:"Revoke the invitation"})&&(await A(`${B}/revoke`,{invitation:t}).finally(()=>e(this,p).load()),this.link?.path.endsWith(t)&&(this.link=void 0))},l([L({attribute:!1})],b.prototype,"isFounder",2),l([k()],b.prototype,"link",2),b=l([w("invitation-panel")],b);var ht=50,dt=300,pt=5e3,mt={founder:"Founder",moderator:"Moderator",member:""},y,h,F,x,c,d,r,V,E,st,ot,f=class extends D{constructor(){super(...arguments);a(this,r);this.isFounder=!1;this.news="";a(this,y,"");a(this,h,[]);a(this,F);a(this,x);a(this,c,new T(()=>u(`/v1/moderation/partners?${e(this,r,V)}`)));a(this,d,new T(()=>u(`/v1/moderation/members?${e(this,r,V)}`)))}connectedCallback(){super.connectedCallback(),e(this,d).start(),e(this,c).start(),$(this,x,setInterval(()=>document.hidden||!e(this,d).isKnown||e(this,d).start(),pt))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(e(this,x))}render(){return G("Members"),s`<section class="stack narrow">
      <div class="bar">
        <h1>Members</h1>
        <a href="/moderate">Run questions</a>
      </div>
      <name-form .label=${"Your name, which members see beside your actions and on the leaderboard"}></name-form>
      <input
        type="search"
        aria-label="Find a member"
        placeholder="Name or account number"
        maxlength="100"
        @input=${({target:i})=>{$(this,y,i.value),clearTimeout(e(this,F)),$(this,F,setTimeout(()=>n(this,r,E).call(this,[]),dt))}}
      />
      <p class="success" role="status">${this.news}</p>
      ${e(this,d).show(i=>n(this,r,st).call(this,i))} ${e(this,c).show(()=>s``,0)}
      <invitation-panel class="panel stack" .isFounder=${this.isFounder}></invitation-panel>
      ${this.isFounder?s`<season-panel></season-panel>`:""}
    </section>`}};y=new WeakMap,h=new WeakMap,F=new WeakMap,x=new WeakMap,c=new WeakMap,d=new WeakMap,r=new WeakSet,V=function(){return`search=${encodeURIComponent(e(this,y))}${e(this,h).length?`&cursor=${e(this,h).at(-1)}`:""}`},E=function(t){$(this,h,t),e(this,c).start(),e(this,d).start()},st=function({data:t,next_cursor:i}){return!t.length&&!e(this,h).length?s`<p class="empty">${e(this,y)?"No member matches.":"Nobody has joined yet."}</p>`:s`<table class="members">
        <thead>
          <tr>
            <th>Member</th>
            <th>Cash</th>
            <th>Profit</th>
          </tr>
        </thead>
        <tbody>
          ${t.map(m=>n(this,r,ot).call(this,m))}
        </tbody>
      </table>
      ${e(this,h).length?s`<button @click=${()=>n(this,r,E).call(this,e(this,h).slice(0,-1))}>Newer members</button>`:""}
      ${i?s`<button @click=${()=>n(this,r,E).call(this,[...e(this,h),i])}>Older members</button>`:""}`},ot=function(t){let i=e(this,c).value?.data.find(({account:j})=>j===t.account),m=j=>{this.news=j,e(this,d).start()},O=()=>this.append(Object.assign(new Q,{member:t,partner:i,changed:m,isFounder:this.isFounder})),{text:_,tone:I}=W(t.profit,C);return s`<tr>
      <td>
        <button class="plain link" @click=${O}><bdi>${H(t.name,t.account)}</bdi></button>
        <small>${t.state==="banned"?"Banned":mt[t.role]}</small>
        ${i&&i.percent>=ht?s`<p class="soft">Trades mostly with ${K(i)}</p>`:""}
      </td>
      <td>${C(t.cash)}</td>
      <td class=${I}>${_}</td>
    </tr>`},l([L({attribute:!1})],f.prototype,"isFounder",2),l([k()],f.prototype,"news",2),f=l([w("members-page")],f);var R=class extends N{constructor(){super(...arguments);this.news=""}render(){let t=async()=>{let i={name:this.field("season").value,top_up:this.field("top-up").checked},m=`The present season ends, and the leaderboard starts from zero. ${i.top_up?"Everybody is topped up. ":""}You cannot undo this.`;await g({title:`Begin the season ${i.name}?`,effect:m,action:"Confirm"})&&(this.news="",this.news=await J("/v1/moderation/seasons",i,`The season ${i.name} has begun.`),this.querySelector("form").reset())};return s`<form class="panel stack" @submit=${this.act(t)}>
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
    </form>`}};l([k()],R.prototype,"news",2),R=l([w("season-panel")],R);export{f as MembersPage,R as SeasonPanel};
