import{b as J}from"./chunk-YM45BGAR.js";import{a as A,b as P}from"./chunk-YUGXYYUZ.js";import{b as z}from"./chunk-BXUDQWXJ.js";import{J as D,K as O,W as u,Y as V,a as y,b as n,ba as B,c as m,d as _,e as x,i as t,na as F,pa as I,qa as j,wa as q,y as L}from"./chunk-5PQNY5ZP.js";var $=class{#e=[];#t;constructor(a){this.#t=new z(()=>a(new URLSearchParams(this.#e.slice(-1).map(e=>["cursor",e]))))}get isEmpty(){return this.#t.value?.data.length===0&&!this.#t.value.next_cursor&&!this.#e.length}load(a=this.#e){this.#e=a,this.#t.start()}show(a){let e=this.#e;return this.#t.show(({data:s,next_cursor:o})=>t`<ul class="record">
            ${s.map(a)}
          </ul>
          ${o||e.length?t`<p class="tools pages">
                  <button ?disabled=${!e.length} @click=${()=>this.load(e.slice(0,-1))}>Newer</button>
                  <button ?disabled=${!o} @click=${()=>this.load([...new Set([...e,o])])}>Older</button>
                </p>`:""}`,1)}};var Z=1e4,H={title:"Question",answer:"Answer",description:"Details",category:"Category",picture:"Picture",closes_at:"End of betting"},Q={ask:"asked this question",edit:"edited it",close:"closed betting",resolve:"resolved it",correct:"corrected the result",cancel:"cancelled it",suspend:"dismissed a moderator, which stopped their result"};function ee({field:d,before:a,after:e},s=0){let o=(i,l)=>i?d==="picture"?t`<img class="picture" src="/v1/pictures/${i}" alt=${l} />`:d==="closes_at"?F(Number(i)):i:i===null?"(hidden)":"(none)";return t`<p class="edit">
    ${H[d]}${s?` ${s}`:""}: <del>${o(a,"Before")}</del> →
    <ins>${o(e,"After")}</ins>
  </p>`}var c,g,f,T,M,b=class extends L{constructor(){super(...arguments);m(this,T);m(this,c,new $(e=>O(`/v1/play/questions/${this.about.id}/history${e.size?`?${e}`:""}`,2)));m(this,g);m(this,f,"")}connectedCallback(){super.connectedCallback(),_(this,g,setInterval(()=>J()&&n(this,c).load(),Z))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(n(this,g))}willUpdate(){let e=JSON.stringify(this.about.markets.map(s=>[s.id,s.name,s.state,s.proposal]));e!==n(this,f)&&n(this,c).load([]),_(this,f,e)}render(){return n(this,c).isEmpty?"":t`<section id="history">
      <h2>History</h2>
      ${n(this,c).show(e=>x(this,T,M).call(this,e))}
    </section>`}};c=new WeakMap,g=new WeakMap,f=new WeakMap,T=new WeakSet,M=function(e){let{time:s,by:o,action:i,market:l,winner:R,changes:W,hides_earlier:G,held:K,returned:C,kept:N,terms:v}=e,{markets:k,kind:U}=this.about,h=r=>k.find(E=>E.id===r),X=r=>k.length>1&&r?` of ${h(r)?.name}`:"",Y=U==="independent"?q(h(l)??k[0],R?"yes":"no"):h(R)?.name,S=K?.map(r=>`${B(r.shares)} ${q(h(r.market),r.outcome)}${X(r.market)}`);return t`<li>
      <p>
        <b><bdi>${o}</bdi></b>
        ${Q[i]??i}${l?` (${h(l)?.name})`:""}${R===null||i==="suspend"?"":t`: <b>${Y}</b>`}${G?", and hid its earlier texts":""}
      </p>
      ${W.map(r=>ee(r,k.findIndex(({id:E})=>E===r.market)+1))}
      ${S?.length?t`<p class="stake">Held ${S.join(" and ")} at that time</p>`:""}
      ${C?t`<p class="stake">Got a loss of ${u(C)} back</p>`:""}
      ${N?t`<p class="stake">Winners kept ${u(N)} that they had spent</p>`:""}
      ${v?t`<small>${U==="independent"?`Starting chance ${v.chance}% \xB7 `:""}Liquidity ${V(v.liquidity)} · Time to correct ${j(1e3*v.challenge_seconds)}</small>`:""}
      <small
        >${I(s)}${e.is_complete?"":" \xB7 not completed"}${S?.length===0?" \xB7 held no shares":""}</small
      >
    </li>`},y([P({attribute:!1})],b.prototype,"about",2),b=y([A("question-history")],b);var p,w=class extends L{constructor(){super(...arguments);m(this,p,new $(e=>D(`/v1/play/gifts?${e}`)))}firstUpdated(){n(this,p).load()}render(){return n(this,p).isEmpty?"":t`<section>
      <h2>Gifts from moderators</h2>
      ${n(this,p).show(({time:e,by:s,to:o,amount:i,taken_back:l})=>t`<li>
            <p><bdi>${s}</bdi> gave <b>${u(i)}</b> to <bdi>${o}</bdi></p>
            <small>${I(e)}${Number(l)?` \xB7 ${u(l)} taken back`:""}</small>
          </li>`)}
    </section>`}};p=new WeakMap,w=y([A("gift-list")],w);export{$ as a,ee as b,b as c,w as d};
