import{d as U}from"./chunk-QTBSJU5Z.js";import{b as H}from"./chunk-DHO36CDO.js";import{f as D}from"./chunk-RYJZFMHD.js";import{b as N}from"./chunk-YM45BGAR.js";import"./chunk-MT765HFY.js";import{o as Y}from"./chunk-55TKB7AE.js";import"./chunk-22JW2IEE.js";import{c as O}from"./chunk-TDMC75YQ.js";import{a as L,c as T}from"./chunk-YUGXYYUZ.js";import{b as C}from"./chunk-BXUDQWXJ.js";import{$ as A,J as I,K as g,N as M,O as P,P as _,Q as q,T as b,X as S,a as w,b as t,c as i,d as c,e as h,i as s,ma as R,y as x}from"./chunk-5PQNY5ZP.js";var W={profit:"Profit",volume:"Money traded"},K=100,Q=1e4,E="/v1/leaderboard/me",f,n,$,p,u,r,l,a,j,G,J,k,v=class extends x{constructor(){super(...arguments);i(this,a);this.sort="profit";this.trouble="";i(this,f,!1);i(this,n);i(this,$);i(this,p,[]);i(this,u);i(this,r,new C(async()=>{b&&c(this,p,(await g("/v1/play",5)).seasons);let e=t(this,u)??c(this,u,t(this,p).find(({ended_at:d})=>!d)?.id),o=`sort=${this.sort}&limit=${K}${e?`&season=${e}`:""}`;return g(`/v1/leaderboard?${o}`,t(this,f)&&N()?0:5)}));i(this,l,new C(()=>I(E)))}connectedCallback(){super.connectedCallback(),t(this,r).start(),c(this,$,setInterval(()=>document.hidden||t(this,r).start(),Q))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(t(this,$))}willUpdate(){let e=O.session?.account;e!==t(this,n)&&(c(this,n,e),t(this,l).value=void 0,e&&t(this,l).start())}render(){return D("Leaderboard"),s`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${H("sort","Rank by",W,this.sort,e=>{this.sort=e,t(this,r).start()})}
          </div>
          ${t(this,p).length?h(this,a,j).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees. It includes a trader’s agents.
            ${b&&`Amounts are in ${b}.`}
          </p>
          ${t(this,r).show(({data:e})=>h(this,a,G).call(this,e))}
        </section>
        ${t(this,n)?U():""}
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${t(this,n)?t(this,l).show(({name:e})=>h(this,a,J).call(this,e),2):s`<p>Only traders who choose to appear are listed. <a href="/portfolio">${b?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};f=new WeakMap,n=new WeakMap,$=new WeakMap,p=new WeakMap,u=new WeakMap,r=new WeakMap,l=new WeakMap,a=new WeakSet,j=function(){return s`<select class="seasons" aria-label="Season" @change=${({target:o})=>{c(this,u,Number(o.value)),t(this,r).value=void 0,t(this,r).start(),this.requestUpdate()}}>
      ${t(this,p).map(({id:o,name:d,began_at:m,ended_at:y})=>s`<option value=${o} .selected=${o===t(this,u)}>
            ${d}, ${y?`${R(m)} to ${R(y)}`:`since ${R(m)}`}
          </option>`)}
      <option value="0" .selected=${!t(this,u)}>All time</option>
    </select>`},G=function(e){if(!e.length)return s`<p class="empty">Nobody has chosen to appear yet.</p>`;let o=O.session?.scopes.includes("operator");return s`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${b?"Traded":W.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:d,name:m,profit:y,volume:V})=>{let{text:z,tone:B}=A(y,S),F=()=>h(this,a,k).call(this,M("/v1/operator/leaderboard/remove",{name:m}));return s`<tr>
            <td>${d}</td>
            <td>
              <b><bdi>${m}</bdi></b> ${m===t(this,l).value?.name?s`<span class="soft">(you)</span>`:""}
              ${o?s`<button class="plain link" @click=${F}>Remove</button>`:""}
            </td>
            <td class=${B}>${z}</td>
            <td>${S(V)}</td>
          </tr>`})}
      </tbody>
    </table>`},J=function(e){let o=d=>{d.preventDefault(),h(this,a,k).call(this,P(E,{name:this.querySelector("#name").value}))};return s`<p>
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
      ${e?s`<button @click=${()=>h(this,a,k).call(this,_(E))}>Leave the leaderboard</button>`:""}`},k=async function(e){this.trouble="",await e.catch(o=>this.trouble=Y(q(o))),c(this,f,!0),await Promise.all([t(this,r).start(),t(this,n)&&t(this,l).start()])},w([T()],v.prototype,"sort",2),w([T()],v.prototype,"trouble",2),v=w([L("leaderboard-page")],v);export{v as LeaderboardPage};
