import{a as q}from"./chunk-BDZ2MIJM.js";import{$ as Y,G as k,K as G,O as K,Sb as h,Ub as H,Y as X,_ as I,a as t,d as V,e as W,fa as O,n as F,s as _,ta as Z,u as z}from"./chunk-V7LE6ZEI.js";import{a as A,b as r,c,d as M,e as y,g as l,h as e,u as U}from"./chunk-QR4VDYGK.js";var ae=1e4,le={title:e("Question"),answer:e("Answer"),description:e("Details"),category:e("Category"),picture:e("Picture"),closes_at:e("End of betting")},de={ask:e("asked this question"),edit:e("edited it"),close:e("closed betting"),resolve:e("resolved it"),correct:e("corrected the result"),cancel:e("cancelled it"),suspend:e("dismissed a moderator, which stopped their result")};function ce({field:g,before:N,after:s},i=0){let d=(n,a)=>n?g==="picture"?t`<img class="picture" src="/v1/pictures/${n}" alt=${a} />`:g==="closes_at"?X(Number(n)):n:n===null?e("(hidden)"):e("(none)");return t`<p class="edit">
    ${le[g]}${i?` ${i}`:""}: <del>${d(N,e("Before"))}</del> →
    <ins>${d(s,e("After"))}</ins>
  </p>`}var p,T,R,L,Q,w=class extends F{constructor(){super(...arguments);c(this,L);c(this,p,new q(s=>z(`/v1/play/questions/${this.about.id}/history?${s}`,2)));c(this,T);c(this,R,"")}connectedCallback(){super.connectedCallback(),M(this,T,setInterval(()=>H()&&r(this,p).load(),ae))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(r(this,T))}willUpdate(){let s=JSON.stringify(this.about.markets.map(i=>[i.id,i.name,i.state,i.proposal]));s!==r(this,R)&&r(this,p).load([]),M(this,R,s)}render(){return r(this,p).isEmpty?"":t`<section id="history">
      <h2>${e("History")}</h2>
      ${r(this,p).show(s=>y(this,L,Q).call(this,s))}
    </section>`}};p=new WeakMap,T=new WeakMap,R=new WeakMap,L=new WeakSet,Q=function(s){let{time:i,by:d,action:n,market:a,winner:$,changes:x,hides_earlier:re,held:ie,returned:P,kept:j,terms:E}=s,{markets:S,kind:J}=this.about,v=o=>S.find(D=>D.id===o),ne=o=>S.length>1&&o?` ${e(l`of ${v(o)?.name}`)}`:"",oe=J==="independent"?O(v(a)??S[0],$?"yes":"no"):v($)?.name,B=ie?.map(o=>`${K(o.shares)} ${O(v(o.market),o.outcome)}${ne(o.market)}`);return t`<li>
      <p>
        <b><bdi>${h(d)}</bdi></b>
        ${de[n]??n}${a?` (${v(a)?.name})`:""}${$===null||n==="suspend"?"":t`: <b>${oe}</b>`}${re?e(", and hid its earlier texts"):""}
      </p>
      ${x.map(o=>ce(o,S.findIndex(({id:D})=>D===o.market)+1))}
      ${B?.length?t`<p class="stake">${e(l`Held ${B.join(` ${e("and")} `)} at that time`)}</p>`:""}
      ${P?t`<p class="stake">${e(l`Got a loss of ${k(P)} back`)}</p>`:""}
      ${j?t`<p class="stake">${e(l`Winners kept ${k(j)} that they had spent`)}</p>`:""}
      ${E?t`<small>${J==="independent"?`${e(l`Starting chance ${E.chance}%`)} \xB7 `:""}${e(l`Liquidity ${G(E.liquidity)} · Time to correct ${Y(E.challenge_seconds)}`)}</small>`:""}
      <small
        >${I(i)}${s.is_complete?"":` \xB7 ${e("not completed")}`}${B?.length===0?` \xB7 ${e("held no shares")}`:""}</small
      >
    </li>`},A([W({attribute:!1})],w.prototype,"about",2),w=A([V("question-history")],w);var u,b,f,m,ee,te,se,C=class extends F{constructor(){super(...arguments);c(this,m);c(this,u,new q(s=>_(`/v1/play/gifts?${s}`)));c(this,b,new q(s=>_(`/v1/play/bans?${s}`)));c(this,f,new Z(()=>_("/v1/play/moderators")))}firstUpdated(){r(this,u).load(),r(this,b).load(),r(this,f).start()}render(){return t`${y(this,m,ee).call(this)}${y(this,m,se).call(this)}${y(this,m,te).call(this)}`}};u=new WeakMap,b=new WeakMap,f=new WeakMap,m=new WeakSet,ee=function(){return r(this,f).value?.data.length===0?"":t`<section>
      <h2>${e("Moderators")}</h2>
      ${r(this,f).show(({data:s})=>t`<ul class="record">
            ${s.map(({account:i,name:d,role:n})=>t`<li>
                  <p>
                    <bdi>${d??h(`account ${i}`)}</bdi
                    >${n==="founder"?` \xB7 ${e("the founder")}`:""}
                  </p>
                </li>`)}
          </ul>`,1)}
    </section>`},te=function(){return r(this,b).isEmpty?"":t`<section>
      <h2>${e("Bans")}</h2>
      ${r(this,b).show(({time:s,by:i,member:d,action:n})=>{let[a,$]=[i,d].map(x=>t`<bdi>${h(x)}</bdi>`);return t`<li>
          <p>${U(n==="ban"?l`${a} banned ${$}`:l`${a} lifted the ban of ${$}`)}</p>
          <small>${I(s)}</small>
        </li>`})}
    </section>`},se=function(){return r(this,u).isEmpty?"":t`<section>
      <h2>${e("Gifts from moderators")}</h2>
      ${r(this,u).show(({time:s,by:i,to:d,amount:n,taken_back:a})=>t`<li>
            <p>
              ${U(l`${t`<bdi>${h(i)}</bdi>`} gave ${t`<b>${k(n)}</b>`} to ${t`<bdi>${h(d)}</bdi>`}`)}
            </p>
            <small>${I(s)}${Number(a)?` \xB7 ${e(l`${k(a)} taken back`)}`:""}</small>
          </li>`)}
    </section>`},C=A([V("gift-list")],C);export{ce as a,w as b,C as c};
