import{a as A,b as U}from"./chunk-5KD26EHA.js";import{b as z}from"./chunk-XJC4FHYN.js";import{A as D,B as O,N as u,P as V,U as B,a as y,b as n,c as m,d as _,e as P,ea as F,ga as L,ha as j,i as t,na as q,ra as C}from"./chunk-6BYCCFAX.js";var $=class{#e=[];#t;constructor(a){this.#t=new z(()=>a(new URLSearchParams(this.#e.slice(-1).map(e=>["cursor",e]))))}get isEmpty(){return this.#t.value?.data.length===0&&!this.#t.value.next_cursor&&!this.#e.length}load(a=this.#e){this.#e=a,this.#t.start()}show(a){let e=this.#e;return this.#t.show(({data:s,next_cursor:o})=>t`<ul class="record">
            ${s.map(a)}
          </ul>
          ${o||e.length?t`<p class="tools pages">
                  <button ?disabled=${!e.length} @click=${()=>this.load(e.slice(0,-1))}>Newer</button>
                  <button ?disabled=${!o} @click=${()=>this.load([...new Set([...e,o])])}>Older</button>
                </p>`:""}`,1)}};var Y=1e4,Z={title:"Question",answer:"Answer",description:"Details",category:"Category",picture:"Picture",closes_at:"End of betting"},H={ask:"asked this question",edit:"edited it",close:"closed betting",resolve:"resolved it",correct:"corrected the result",cancel:"cancelled it",suspend:"dismissed a moderator, which stopped their result"};function Q({field:d,before:a,after:e},s=0){let o=(i,l)=>i?d==="picture"?t`<img class="picture" src="/v1/pictures/${i}" alt=${l} />`:d==="closes_at"?F(Number(i)):i:i===null?"(hidden)":"(none)";return t`<p class="edit">
    ${Z[d]}${s?` ${s}`:""}: <del>${o(a,"Before")}</del> →
    <ins>${o(e,"After")}</ins>
  </p>`}var c,g,f,T,J,b=class extends q{constructor(){super(...arguments);m(this,T);m(this,c,new $(e=>O(`/v1/play/questions/${this.about.id}/history${e.size?`?${e}`:""}`,2)));m(this,g);m(this,f,"")}connectedCallback(){super.connectedCallback(),_(this,g,setInterval(()=>document.hidden||n(this,c).load(),Y))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(n(this,g))}willUpdate(){let e=JSON.stringify(this.about.markets.map(s=>[s.id,s.name,s.state,s.proposal]));e!==n(this,f)&&n(this,c).load([]),_(this,f,e)}render(){return n(this,c).isEmpty?"":t`<section id="history">
      <h2>History</h2>
      ${n(this,c).show(e=>P(this,T,J).call(this,e))}
    </section>`}};c=new WeakMap,g=new WeakMap,f=new WeakMap,T=new WeakSet,J=function(e){let{time:s,by:o,action:i,market:l,winner:R,changes:M,hides_earlier:W,held:G,returned:I,kept:N,terms:v}=e,{markets:k,kind:x}=this.about,h=r=>k.find(E=>E.id===r),K=r=>k.length>1&&r?` of ${h(r)?.name}`:"",X=x==="independent"?C(h(l)??k[0],R?"yes":"no"):h(R)?.name,S=G?.map(r=>`${B(r.shares)} ${C(h(r.market),r.outcome)}${K(r.market)}`);return t`<li>
      <p>
        <b><bdi>${o}</bdi></b>
        ${H[i]??i}${l?` (${h(l)?.name})`:""}${R===null||i==="suspend"?"":t`: <b>${X}</b>`}${W?", and hid its earlier texts":""}
      </p>
      ${M.map(r=>Q(r,k.findIndex(({id:E})=>E===r.market)+1))}
      ${S?.length?t`<p class="stake">Held ${S.join(" and ")} at that time</p>`:""}
      ${I?t`<p class="stake">Got a loss of ${u(I)} back</p>`:""}
      ${N?t`<p class="stake">Winners kept ${u(N)} that they had spent</p>`:""}
      ${v?t`<small>${x==="independent"?`Starting chance ${v.chance}% \xB7 `:""}Liquidity ${V(v.liquidity)} · Time to correct ${j(1e3*v.challenge_seconds)}</small>`:""}
      <small
        >${L(s)}${e.is_complete?"":" \xB7 not completed"}${S?.length===0?" \xB7 held no shares":""}</small
      >
    </li>`},y([U({attribute:!1})],b.prototype,"about",2),b=y([A("question-history")],b);var p,w=class extends q{constructor(){super(...arguments);m(this,p,new $(e=>D(`/v1/play/gifts?${e}`)))}firstUpdated(){n(this,p).load()}render(){return n(this,p).isEmpty?"":t`<section>
      <h2>Gifts from moderators</h2>
      ${n(this,p).show(({time:e,by:s,to:o,amount:i,taken_back:l})=>t`<li>
            <p><bdi>${s}</bdi> gave <b>${u(i)}</b> to <bdi>${o}</bdi></p>
            <small>${L(e)}${Number(l)?` \xB7 ${u(l)} taken back`:""}</small>
          </li>`)}
    </section>`}};p=new WeakMap,w=y([A("gift-list")],w);export{$ as a,Q as b,b as c,w as d};
