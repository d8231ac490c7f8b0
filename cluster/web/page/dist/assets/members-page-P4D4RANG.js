import{a as _,b as q,c as S,d as A}from"./chunk-OAKAT4QP.js";import"./chunk-CKO7I4XS.js";import{a as M}from"./chunk-RJSRNDHF.js";import"./chunk-CV3AKEPJ.js";import{E as R,I as E,a as i,d as f,e as O,f as y,n as F,na as L,s as x,v as B,yb as I}from"./chunk-RMJZZPJO.js";import{a,b as t,c as h,d as m,e as c}from"./chunk-TFBKVSUY.js";var G=50,H=300,K=5e3,U={founder:"Founder",moderator:"Moderator",member:""},p,o,v,$,l,n,r,N,w,V,j,d=class extends F{constructor(){super(...arguments);h(this,r);this.isFounder=!1;this.news="";h(this,p,"");h(this,o,[]);h(this,v);h(this,$);h(this,l,new L(()=>x(`/v1/moderation/partners?${t(this,r,N)}`)));h(this,n,new L(()=>x(`/v1/moderation/members?${t(this,r,N)}`)))}connectedCallback(){super.connectedCallback(),t(this,n).start(),t(this,l).start(),m(this,$,setInterval(()=>document.hidden||!t(this,n).isKnown||t(this,n).start(),K))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(t(this,$))}render(){return I("Members"),i`<section class="stack narrow">
      <div class="bar">
        <h1>Members</h1>
        <a href="/moderate">Run questions</a>
      </div>
      <input
        type="search"
        aria-label="Find a member"
        placeholder="Name or account number"
        maxlength="100"
        @input=${({target:s})=>{m(this,p,s.value),clearTimeout(t(this,v)),m(this,v,setTimeout(()=>c(this,r,w).call(this,[]),H))}}
      />
      <p class="success" role="status">${this.news}</p>
      ${t(this,n).show(s=>c(this,r,V).call(this,s))} ${t(this,l).show(()=>i``,0)}
      <invitation-panel class="panel stack"></invitation-panel>
      ${this.isFounder?i`<season-panel></season-panel>`:""}
    </section>`}};p=new WeakMap,o=new WeakMap,v=new WeakMap,$=new WeakMap,l=new WeakMap,n=new WeakMap,r=new WeakSet,N=function(){return`search=${encodeURIComponent(t(this,p))}${t(this,o).length?`&cursor=${t(this,o).at(-1)}`:""}`},w=function(e){m(this,o,e),t(this,l).start(),t(this,n).start()},V=function({data:e,next_cursor:s}){return!e.length&&!t(this,o).length?i`<p class="empty">${t(this,p)?"No member matches.":"Nobody has joined yet."}</p>`:i`<table class="members">
        <thead>
          <tr>
            <th>Member</th>
            <th>Cash</th>
            <th>Profit</th>
          </tr>
        </thead>
        <tbody>
          ${e.map(g=>c(this,r,j).call(this,g))}
        </tbody>
      </table>
      ${t(this,o).length?i`<button @click=${()=>c(this,r,w).call(this,t(this,o).slice(0,-1))}>Newer members</button>`:""}
      ${s?i`<button @click=${()=>c(this,r,w).call(this,[...t(this,o),s])}>Older members</button>`:""}`},j=function(e){let s=t(this,l).value?.data.find(({account:T})=>T===e.account),g=T=>{this.news=T,t(this,n).start()},D=()=>this.append(Object.assign(new A,{member:e,partner:s,changed:g,isFounder:this.isFounder})),{text:Y,tone:z}=E(e.profit,R);return i`<tr>
      <td>
        <button class="plain link" @click=${D}><bdi>${_(e.name,e.account)}</bdi></button>
        <small>${e.state==="banned"?"Banned":U[e.role]}</small>
        ${s&&s.percent>=G?i`<p class="soft">Trades mostly with ${q(s)}</p>`:""}
      </td>
      <td>${R(e.cash)}</td>
      <td class=${z}>${Y}</td>
    </tr>`},a([O({attribute:!1})],d.prototype,"isFounder",2),a([y()],d.prototype,"news",2),d=a([f("members-page")],d);var u=class extends M{render(){let k=async()=>{this.link=await B("/v1/moderation/invitations",{})};return i`<h2>Invitations</h2>
      ${this.link?i`<one-time-link .link=${this.link}></one-time-link>`:""}
      ${this.button(this.link?"Invite another person":"Invite one person",k)} ${this.alert()}`}};a([y()],u.prototype,"link",2),u=a([f("invitation-panel")],u);var b=class extends M{constructor(){super(...arguments);this.news=""}render(){let e=async()=>{let s={name:this.field("season").value,top_up:this.field("top-up").checked};this.news="",this.news=await S("/v1/moderation/seasons",s,`The season ${s.name} has begun.`),this.querySelector("form").reset()};return i`<form class="panel stack" @submit=${this.act(e)}>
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
    </form>`}};a([y()],b.prototype,"news",2),b=a([f("season-panel")],b);export{u as InvitationPanel,d as MembersPage,b as SeasonPanel};
