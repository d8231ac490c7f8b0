import{d as H}from"./chunk-F4TE7NVQ.js";import{b as Y}from"./chunk-BIVCI62B.js";import{f as D}from"./chunk-P6OKGFU4.js";import"./chunk-RCLD35I2.js";import{m as N}from"./chunk-MTZZJAHM.js";import"./chunk-WOLR24JJ.js";import{c as O}from"./chunk-7A66QWDV.js";import{a as L,c as T}from"./chunk-5KD26EHA.js";import{b as C}from"./chunk-XJC4FHYN.js";import{A as x,B as g,E as I,F as M,G as P,H as _,K as b,O as S,S as q,a as w,b as t,c as i,d as c,da as R,e as h,i as s,na as A}from"./chunk-6BYCCFAX.js";var U={profit:"Profit",volume:"Money traded"},F=100,K=1e4,E="/v1/leaderboard/me",f,n,$,p,u,r,l,a,W,j,G,k,v=class extends A{constructor(){super(...arguments);i(this,a);this.sort="profit";this.trouble="";i(this,f,!1);i(this,n);i(this,$);i(this,p,[]);i(this,u);i(this,r,new C(async()=>{b&&c(this,p,(await g("/v1/play",5)).seasons);let e=t(this,u)??c(this,u,t(this,p).find(({ended_at:d})=>!d)?.id),o=`sort=${this.sort}&limit=${F}${e?`&season=${e}`:""}`;return g(`/v1/leaderboard?${o}`,t(this,f)?0:5)}));i(this,l,new C(()=>x(E)))}connectedCallback(){super.connectedCallback(),t(this,r).start(),c(this,$,setInterval(()=>document.hidden||t(this,r).start(),K))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(t(this,$))}willUpdate(){let e=O.session?.account;e!==t(this,n)&&(c(this,n,e),t(this,l).value=void 0,e&&t(this,l).start())}render(){return D("Leaderboard"),s`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${Y("sort","Rank by",U,this.sort,e=>{this.sort=e,t(this,r).start()})}
          </div>
          ${t(this,p).length?h(this,a,W).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees. It includes a trader’s agents.
            ${b&&`Amounts are in ${b}.`}
          </p>
          ${t(this,r).show(({data:e})=>h(this,a,j).call(this,e))}
        </section>
        ${t(this,n)?H():""}
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${t(this,n)?t(this,l).show(({name:e})=>h(this,a,G).call(this,e),2):s`<p>Only traders who choose to appear are listed. <a href="/portfolio">${b?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};f=new WeakMap,n=new WeakMap,$=new WeakMap,p=new WeakMap,u=new WeakMap,r=new WeakMap,l=new WeakMap,a=new WeakSet,W=function(){return s`<select class="seasons" aria-label="Season" @change=${({target:o})=>{c(this,u,Number(o.value)),t(this,r).value=void 0,t(this,r).start(),this.requestUpdate()}}>
      ${t(this,p).map(({id:o,name:d,began_at:m,ended_at:y})=>s`<option value=${o} .selected=${o===t(this,u)}>
            ${d}, ${y?`${R(m)} to ${R(y)}`:`since ${R(m)}`}
          </option>`)}
      <option value="0" .selected=${!t(this,u)}>All time</option>
    </select>`},j=function(e){if(!e.length)return s`<p class="empty">Nobody has chosen to appear yet.</p>`;let o=O.session?.scopes.includes("operator");return s`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${b?"Traded":U.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:d,name:m,profit:y,volume:J})=>{let{text:V,tone:z}=q(y,S),B=()=>h(this,a,k).call(this,I("/v1/operator/leaderboard/remove",{name:m}));return s`<tr>
            <td>${d}</td>
            <td>
              <b><bdi>${m}</bdi></b> ${m===t(this,l).value?.name?s`<span class="soft">(you)</span>`:""}
              ${o?s`<button class="plain link" @click=${B}>Remove</button>`:""}
            </td>
            <td class=${z}>${V}</td>
            <td>${S(J)}</td>
          </tr>`})}
      </tbody>
    </table>`},G=function(e){let o=d=>{d.preventDefault(),h(this,a,k).call(this,M(E,{name:this.querySelector("#name").value}))};return s`<p>
        ${e?s`You appear as <b><bdi>${e}</bdi></b
                >.`:"You do not appear."}
        Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.
      </p>
      <form @submit=${o}>
        <label for="name"><b>Public name</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?"Change the name":"Join the leaderboard"}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?s`<button @click=${()=>h(this,a,k).call(this,P(E))}>Leave the leaderboard</button>`:""}`},k=async function(e){this.trouble="",await e.catch(o=>this.trouble=N(_(o))),c(this,f,!0),await Promise.all([t(this,r).start(),t(this,n)&&t(this,l).start()])},w([T()],v.prototype,"sort",2),w([T()],v.prototype,"trouble",2),v=w([L("leaderboard-page")],v);export{v as LeaderboardPage};
