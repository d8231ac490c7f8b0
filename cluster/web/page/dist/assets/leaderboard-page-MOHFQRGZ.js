import{A as N,B as A,E as m,H as C,Ha as U,Hb as V,N as H,Ub as W,Vb as j,X as g,Xb as F,_b as G,a as s,d as q,f as T,n as L,qa as E,s as Y,ta as I,u as O,w as _,xa as P,y as D}from"./chunk-V7LE6ZEI.js";import{a as R,b as o,c as n,d as c,e as d,g as b,h as t,u as M}from"./chunk-QR4VDYGK.js";var J={profit:t("Profit"),volume:t("Money traded")},et=100,ot=1e4,x="/v1/leaderboard/me",y,l,w,u,$,i,p,r,z,B,K,Q,S,v=class extends L{constructor(){super(...arguments);n(this,r);this.sort="profit";this.trouble="";n(this,y,!1);n(this,l);n(this,w);n(this,u,[]);n(this,$);n(this,i,new I(async()=>{m&&c(this,u,(await O("/v1/play/seasons",5)).data);let e=o(this,$)??c(this,$,o(this,u).find(({ended_at:h})=>!h)?.id),a=`sort=${this.sort}&limit=${et}${e?`&season=${e}`:""}`;return O(`/v1/leaderboard?${a}`,o(this,y)&&W()?0:5)}));n(this,p,new I(()=>Y(x)))}connectedCallback(){super.connectedCallback(),o(this,i).start(),c(this,w,setInterval(()=>document.hidden||o(this,i).start(),ot))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(o(this,w))}willUpdate(){let e=E.session?.account;e!==o(this,l)&&(c(this,l,e),o(this,p).value=void 0,e&&o(this,p).start())}render(){return U(t("Leaderboard")),s`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>${t("Leaderboard")}</h1>
            ${F("sort",t("Rank by"),J,this.sort,e=>{this.sort=e,o(this,i).start()})}
          </div>
          ${o(this,u).length?d(this,r,z).call(this):""}
          <p class="soft">
            ${t("Profit counts when shares are sold or paid out, after fees. It includes a trader\u2019s agents.")}
            ${m&&t(b`Amounts are in ${m}.`)}
          </p>
          ${this.trouble&&!o(this,l)?s`<p class="failure" role="alert">${this.trouble}</p>`:""}
          ${o(this,i).show(({data:e})=>d(this,r,B).call(this,e))}
        </section>
        ${o(this,l)?G():""}
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">${t("Your place")}</h2>
        ${o(this,l)?o(this,p).show(({name:e})=>d(this,r,Q).call(this,e),2):s`<p>${M(b`Only traders who choose to appear are listed. ${s`<a href="/portfolio">${m?t("Get your play money"):t("Make a first deposit")}</a>`} to join them.`)}</p>`}
      </section>
    </div>`}};y=new WeakMap,l=new WeakMap,w=new WeakMap,u=new WeakMap,$=new WeakMap,i=new WeakMap,p=new WeakMap,r=new WeakSet,z=function(){let e=({target:a})=>{c(this,$,Number(a.value)),o(this,i).value=void 0,o(this,i).start(),this.requestUpdate()};return s`<select class="seasons" aria-label=${t("Season")} @change=${e}>
      ${o(this,u).map(({id:a,name:h,began_at:f,ended_at:k})=>s`<option value=${a} .selected=${a===o(this,$)}>
            ${h}, ${k?t(b`${g(f)} to ${g(k)}`):t(b`since ${g(f)}`)}
          </option>`)}
      <option value="0" .selected=${!o(this,$)}>${t("All time")}</option>
    </select>`},B=function(e){if(!e.length)return s`<p class="empty">${t("Nobody has chosen to appear yet.")}</p>`;let a=E.session?.scopes.includes("operator");return s`<table class="wide leaders">
      <thead>
        <tr>
          <th>${t("Rank")}</th>
          <th>${t("Trader")}</th>
          <th>${t("Profit")}</th>
          <th>${m?t("Traded"):J.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:h,name:f,profit:k,volume:X})=>{let{text:Z,tone:tt}=H(k,C);return s`<tr>
            <td>${h}</td>
            <td>
              <b><bdi>${f}</bdi></b>
              ${f===o(this,p).value?.name?s`<span class="soft">${t("(you)")}</span>`:""}
              ${a?s`<button class="plain link" @click=${()=>d(this,r,K).call(this,f)}>${t("Remove")}</button>`:""}
            </td>
            <td class=${tt}>${Z}</td>
            <td>${C(X)}</td>
          </tr>`})}
      </tbody>
    </table>`},K=async function(e){let a={title:t(b`Remove ${e}?`),effect:t("The name is deleted. Its trader keeps the account, and can choose a name again."),action:t("Remove the name")};await j(a)&&await d(this,r,S).call(this,_("/v1/operator/leaderboard/remove",{name:e}))},Q=function(e){if(m&&P())return s`<p>${t("You do not appear while you are banned.")}</p>`;let a=h=>{h.preventDefault(),d(this,r,S).call(this,D(x,{name:this.querySelector("#name").value}))};return s`<p>
        ${e?s`${t("You appear as")} <b><bdi>${e}</bdi></b
                >.`:t("You do not appear.")}
        ${t("Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.")}
      </p>
      <form @submit=${a}>
        <label for="name"><b>${t("Public name")}</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?t("Change the name"):t("Join the leaderboard")}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?s`<button @click=${()=>d(this,r,S).call(this,N(x))}>${t("Leave the leaderboard")}</button>`:""}`},S=async function(e){this.trouble="",await e.catch(a=>this.trouble=V(A(a))),c(this,y,!0),await Promise.all([o(this,i).start(),o(this,l)&&o(this,p).start()])},R([T()],v.prototype,"sort",2),R([T()],v.prototype,"trouble",2),v=R([q("leaderboard-page")],v);export{v as LeaderboardPage};
