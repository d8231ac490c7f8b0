import{$ as U,Ab as G,D as g,F as M,J as j,T as J,V as N,W,a as s,d as q,e as V,n as C,na as z,s as B,t as F}from"./chunk-RMJZZPJO.js";import{a as T,b as a,c as h,d as L,e as O,g as c,h as t,t as I}from"./chunk-TFBKVSUY.js";var b=class{#t=[];#e;constructor(l){this.#e=new z(()=>l(new URLSearchParams(this.#t.slice(-1).map(e=>["cursor",e]))))}get isEmpty(){return this.#e.value?.data.length===0&&!this.#e.value.next_cursor&&!this.#t.length}load(l=this.#t){this.#t=l,this.#e.start()}show(l){let e=this.#t;return this.#e.show(({data:r,next_cursor:n})=>s`<ul class="record">
            ${r.map(l)}
          </ul>
          ${n||e.length?s`<p class="tools pages">
                  <button ?disabled=${!e.length} @click=${()=>this.load(e.slice(0,-1))}>
                    ${t("Newer")}
                  </button>
                  <button ?disabled=${!n} @click=${()=>this.load([...new Set([...e,n])])}>
                    ${t("Older")}
                  </button>
                </p>`:""}`,1)}};var et=1e4,st={title:t("Question"),answer:t("Answer"),description:t("Details"),category:t("Category"),picture:t("Picture"),closes_at:t("End of betting")},rt={ask:t("asked this question"),edit:t("edited it"),close:t("closed betting"),resolve:t("resolved it"),correct:t("corrected the result"),cancel:t("cancelled it"),suspend:t("dismissed a moderator, which stopped their result")};function it({field:p,before:l,after:e},r=0){let n=(o,d)=>o?p==="picture"?s`<img class="picture" src="/v1/pictures/${o}" alt=${d} />`:p==="closes_at"?J(Number(o)):o:o===null?"(hidden)":"(none)";return s`<p class="edit">
    ${st[p]}${r?` ${r}`:""}: <del>${n(l,t("Before"))}</del> →
    <ins>${n(e,t("After"))}</ins>
  </p>`}var m,v,k,S,K,f=class extends C{constructor(){super(...arguments);h(this,S);h(this,m,new b(e=>F(`/v1/play/questions/${this.about.id}/history${String(e)?`?${e}`:""}`,2)));h(this,v);h(this,k,"")}connectedCallback(){super.connectedCallback(),L(this,v,setInterval(()=>G()&&a(this,m).load(),et))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(a(this,v))}willUpdate(){let e=JSON.stringify(this.about.markets.map(r=>[r.id,r.name,r.state,r.proposal]));e!==a(this,k)&&a(this,m).load([]),L(this,k,e)}render(){return a(this,m).isEmpty?"":s`<section id="history">
      <h2>${t("History")}</h2>
      ${a(this,m).show(e=>O(this,S,K).call(this,e))}
    </section>`}};m=new WeakMap,v=new WeakMap,k=new WeakMap,S=new WeakSet,K=function(e){let{time:r,by:n,action:o,market:d,winner:E,changes:X,hides_earlier:Y,held:Z,returned:x,kept:P,terms:y}=e,{markets:w,kind:D}=this.about,$=i=>w.find(A=>A.id===i),H=i=>w.length>1&&i?` ${I(c`of ${$(i)?.name}`)}`:"",Q=D==="independent"?U($(d)??w[0],E?"yes":"no"):$(E)?.name,_=Z?.map(i=>`${j(i.shares)} ${U($(i.market),i.outcome)}${H(i.market)}`);return s`<li>
      <p>
        <b><bdi>${n}</bdi></b>
        ${rt[o]??o}${d?` (${$(d)?.name})`:""}${E===null||o==="suspend"?"":s`: <b>${Q}</b>`}${Y?t(", and hid its earlier texts"):""}
      </p>
      ${X.map(i=>it(i,w.findIndex(({id:A})=>A===i.market)+1))}
      ${_?.length?s`<p class="stake">${t(c`Held ${_.join(` ${t("and")} `)} at that time`)}</p>`:""}
      ${x?s`<p class="stake">${t(c`Got a loss of ${g(x)} back`)}</p>`:""}
      ${P?s`<p class="stake">${t(c`Winners kept ${g(P)} that they had spent`)}</p>`:""}
      ${y?s`<small>${D==="independent"?`${t(c`Starting chance ${y.chance}%`)} \xB7 `:""}${t(c`Liquidity ${M(y.liquidity)} · Time to correct ${W(1e3*y.challenge_seconds)}`)}</small>`:""}
      <small
        >${N(r)}${e.is_complete?"":` \xB7 ${t("not completed")}`}${_?.length===0?` \xB7 ${t("held no shares")}`:""}</small
      >
    </li>`},T([V({attribute:!1})],f.prototype,"about",2),f=T([q("question-history")],f);var u,R=class extends C{constructor(){super(...arguments);h(this,u,new b(e=>B(`/v1/play/gifts?${e}`)))}firstUpdated(){a(this,u).load()}render(){return a(this,u).isEmpty?"":s`<section>
      <h2>${t("Gifts from moderators")}</h2>
      ${a(this,u).show(({time:e,by:r,to:n,amount:o,taken_back:d})=>s`<li>
            <p>
              ${I(c`${s`<bdi>${r}</bdi>`} gave ${s`<b>${g(o)}</b>`} to ${s`<bdi>${n}</bdi>`}`)}
            </p>
            <small>${N(e)}${Number(d)?` \xB7 ${t(c`${g(d)} taken back`)}`:""}</small>
          </li>`)}
    </section>`}};u=new WeakMap,R=T([q("gift-list")],R);export{b as a,it as b,f as c,R as d};
