import{Ab as U,B as b,Bb as W,Db as j,E as C,Gb as G,I as Y,S as g,a as o,d as M,f as S,la as E,n as P,na as L,s as _,t as O,v as q,w as A,x as D,y as N,yb as H}from"./chunk-RMJZZPJO.js";import{a as R,b as s,c as n,d as h,e as c,g as v,h as t,t as I}from"./chunk-TFBKVSUY.js";var J={profit:t("Profit"),volume:t("Money traded")},Z=100,tt=1e4,x="/v1/leaderboard/me",y,l,w,m,u,i,d,r,V,z,B,T,f=class extends P{constructor(){super(...arguments);n(this,r);this.sort="profit";this.trouble="";n(this,y,!1);n(this,l);n(this,w);n(this,m,[]);n(this,u);n(this,i,new L(async()=>{b&&h(this,m,(await O("/v1/play",5)).seasons);let e=s(this,u)??h(this,u,s(this,m).find(({ended_at:p})=>!p)?.id),a=`sort=${this.sort}&limit=${Z}${e?`&season=${e}`:""}`;return O(`/v1/leaderboard?${a}`,s(this,y)&&U()?0:5)}));n(this,d,new L(()=>_(x)))}connectedCallback(){super.connectedCallback(),s(this,i).start(),h(this,w,setInterval(()=>document.hidden||s(this,i).start(),tt))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(s(this,w))}willUpdate(){let e=E.session?.account;e!==s(this,l)&&(h(this,l,e),s(this,d).value=void 0,e&&s(this,d).start())}render(){return H(t("Leaderboard")),o`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>${t("Leaderboard")}</h1>
            ${j("sort",t("Rank by"),J,this.sort,e=>{this.sort=e,s(this,i).start()})}
          </div>
          ${s(this,m).length?c(this,r,V).call(this):""}
          <p class="soft">
            ${t("Profit counts when shares are sold or paid out, after fees. It includes a trader\u2019s agents.")}
            ${b&&t(v`Amounts are in ${b}.`)}
          </p>
          ${s(this,i).show(({data:e})=>c(this,r,z).call(this,e))}
        </section>
        ${s(this,l)?G():""}
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">${t("Your place")}</h2>
        ${s(this,l)?s(this,d).show(({name:e})=>c(this,r,B).call(this,e),2):o`<p>${I(v`Only traders who choose to appear are listed. ${o`<a href="/portfolio">${b?t("Get your play money"):t("Make a first deposit")}</a>`} to join them.`)}</p>`}
      </section>
    </div>`}};y=new WeakMap,l=new WeakMap,w=new WeakMap,m=new WeakMap,u=new WeakMap,i=new WeakMap,d=new WeakMap,r=new WeakSet,V=function(){let e=({target:a})=>{h(this,u,Number(a.value)),s(this,i).value=void 0,s(this,i).start(),this.requestUpdate()};return o`<select class="seasons" aria-label=${t("Season")} @change=${e}>
      ${s(this,m).map(({id:a,name:p,began_at:$,ended_at:k})=>o`<option value=${a} .selected=${a===s(this,u)}>
            ${p}, ${k?t(v`${g($)} to ${g(k)}`):t(v`since ${g($)}`)}
          </option>`)}
      <option value="0" .selected=${!s(this,u)}>${t("All time")}</option>
    </select>`},z=function(e){if(!e.length)return o`<p class="empty">${t("Nobody has chosen to appear yet.")}</p>`;let a=E.session?.scopes.includes("operator");return o`<table class="wide leaders">
      <thead>
        <tr>
          <th>${t("Rank")}</th>
          <th>${t("Trader")}</th>
          <th>${t("Profit")}</th>
          <th>${b?t("Traded"):J.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:p,name:$,profit:k,volume:F})=>{let{text:K,tone:Q}=Y(k,C),X=()=>c(this,r,T).call(this,q("/v1/operator/leaderboard/remove",{name:$}));return o`<tr>
            <td>${p}</td>
            <td>
              <b><bdi>${$}</bdi></b>
              ${$===s(this,d).value?.name?o`<span class="soft">${t("(you)")}</span>`:""}
              ${a?o`<button class="plain link" @click=${X}>${t("Remove")}</button>`:""}
            </td>
            <td class=${Q}>${K}</td>
            <td>${C(F)}</td>
          </tr>`})}
      </tbody>
    </table>`},B=function(e){let a=p=>{p.preventDefault(),c(this,r,T).call(this,A(x,{name:this.querySelector("#name").value}))};return o`<p>
        ${e?o`${t("You appear as")} <b><bdi>${e}</bdi></b
                >.`:t("You do not appear.")}
        ${t("Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.")}
      </p>
      <form @submit=${a}>
        <label for="name"><b>${t("Public name")}</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?t("Change the name"):t("Join the leaderboard")}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?o`<button @click=${()=>c(this,r,T).call(this,D(x))}>${t("Leave the leaderboard")}</button>`:""}`},T=async function(e){this.trouble="",await e.catch(a=>this.trouble=W(N(a))),h(this,y,!0),await Promise.all([s(this,i).start(),s(this,l)&&s(this,d).start()])},R([S()],f.prototype,"sort",2),R([S()],f.prototype,"trouble",2),f=R([M("leaderboard-page")],f);export{f as LeaderboardPage};
