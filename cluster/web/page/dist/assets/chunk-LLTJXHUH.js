import{a as D}from"./chunk-VOA7DZYK.js";import{E as u,Eb as w,Gb as G,I as J,M as L,W,Y as N,Z as z,a as s,d as q,da as x,e as O,n as C,s as P,u as j}from"./chunk-3F7Z6WTU.js";import{a as y,b as o,c as m,d as I,e as F,g as a,h as e,u as M}from"./chunk-XUZFRRU7.js";var ee=1e4,te={title:e("Question"),answer:e("Answer"),description:e("Details"),category:e("Category"),picture:e("Picture"),closes_at:e("End of betting")},se={ask:e("asked this question"),edit:e("edited it"),close:e("closed betting"),resolve:e("resolved it"),correct:e("corrected the result"),cancel:e("cancelled it"),suspend:e("dismissed a moderator, which stopped their result")};function re({field:$,before:R,after:t},i=0){let c=(n,l)=>n?$==="picture"?s`<img class="picture" src="/v1/pictures/${n}" alt=${l} />`:$==="closes_at"?W(Number(n)):n:n===null?e("(hidden)"):e("(none)");return s`<p class="edit">
    ${te[$]}${i?` ${i}`:""}: <del>${c(R,e("Before"))}</del> →
    <ins>${c(t,e("After"))}</ins>
  </p>`}var d,b,g,E,K,f=class extends C{constructor(){super(...arguments);m(this,E);m(this,d,new D(t=>j(`/v1/play/questions/${this.about.id}/history?${t}`,2)));m(this,b);m(this,g,"")}connectedCallback(){super.connectedCallback(),I(this,b,setInterval(()=>G()&&o(this,d).load(),ee))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(o(this,b))}willUpdate(){let t=JSON.stringify(this.about.markets.map(i=>[i.id,i.name,i.state,i.proposal]));t!==o(this,g)&&o(this,d).load([]),I(this,g,t)}render(){return o(this,d).isEmpty?"":s`<section id="history">
      <h2>${e("History")}</h2>
      ${o(this,d).show(t=>F(this,E,K).call(this,t))}
    </section>`}};d=new WeakMap,b=new WeakMap,g=new WeakMap,E=new WeakSet,K=function(t){let{time:i,by:c,action:n,market:l,winner:T,changes:X,hides_earlier:Y,held:Z,returned:U,kept:V,terms:k}=t,{markets:v,kind:B}=this.about,h=r=>v.find(A=>A.id===r),H=r=>v.length>1&&r?` ${e(a`of ${h(r)?.name}`)}`:"",Q=B==="independent"?x(h(l)??v[0],T?"yes":"no"):h(T)?.name,_=Z?.map(r=>`${L(r.shares)} ${x(h(r.market),r.outcome)}${H(r.market)}`);return s`<li>
      <p>
        <b><bdi>${w(c)}</bdi></b>
        ${se[n]??n}${l?` (${h(l)?.name})`:""}${T===null||n==="suspend"?"":s`: <b>${Q}</b>`}${Y?e(", and hid its earlier texts"):""}
      </p>
      ${X.map(r=>re(r,v.findIndex(({id:A})=>A===r.market)+1))}
      ${_?.length?s`<p class="stake">${e(a`Held ${_.join(` ${e("and")} `)} at that time`)}</p>`:""}
      ${U?s`<p class="stake">${e(a`Got a loss of ${u(U)} back`)}</p>`:""}
      ${V?s`<p class="stake">${e(a`Winners kept ${u(V)} that they had spent`)}</p>`:""}
      ${k?s`<small>${B==="independent"?`${e(a`Starting chance ${k.chance}%`)} \xB7 `:""}${e(a`Liquidity ${J(k.liquidity)} · Time to correct ${z(k.challenge_seconds)}`)}</small>`:""}
      <small
        >${N(i)}${t.is_complete?"":` \xB7 ${e("not completed")}`}${_?.length===0?` \xB7 ${e("held no shares")}`:""}</small
      >
    </li>`},y([O({attribute:!1})],f.prototype,"about",2),f=y([q("question-history")],f);var p,S=class extends C{constructor(){super(...arguments);m(this,p,new D(t=>P(`/v1/play/gifts?${t}`)))}firstUpdated(){o(this,p).load()}render(){return o(this,p).isEmpty?"":s`<section>
      <h2>${e("Gifts from moderators")}</h2>
      ${o(this,p).show(({time:t,by:i,to:c,amount:n,taken_back:l})=>s`<li>
            <p>
              ${M(a`${s`<bdi>${w(i)}</bdi>`} gave ${s`<b>${u(n)}</b>`} to ${s`<bdi>${w(c)}</bdi>`}`)}
            </p>
            <small>${N(t)}${Number(l)?` \xB7 ${e(a`${u(l)} taken back`)}`:""}</small>
          </li>`)}
    </section>`}};p=new WeakMap,S=y([q("gift-list")],S);export{re as a,f as b,S as c};
