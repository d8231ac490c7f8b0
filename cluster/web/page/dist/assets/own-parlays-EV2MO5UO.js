import{c as G,d as A,e as H,r as Q,s as X,v as Z,w as tt}from"./chunk-QAQRVWSN.js";import{a as z}from"./chunk-7QZ3LRGH.js";import{D as T,E as M,R as I,V as B,Ya as K,_a as W,a as l,d as F,f as q,fa as J,g as U,ha as k,ja as L,jb as j,o as Y,s as E}from"./chunk-5TSUAID4.js";import{a as C,b as e,c as h,d as m,e as c,g as $,h as i}from"./chunk-ZPCDXLJK.js";var lt=5e3,nt=5,D=500,et={open:[i("Undecided"),"soft"],won:[`\u2713 ${i("Won")}`,"up"],lost:[`\u2715 ${i("Lost")}`,"down"],dropped:[i("Dropped out"),"soft"],cashed_out:[i("Cashed out"),"soft"],refunded:[i("Refunded"),"soft"]},b,d,u,g,_,f,y,w,a,N,O,P,V,S,st,at,rt,v=class extends z{constructor(){super(...arguments);h(this,a);h(this,b,nt);h(this,d,new L(()=>E(`/v1/parlays?limit=${D}`)));h(this,u,new L(()=>E(`/v1/past-parlays?limit=${e(this,a,N)}`)));h(this,g,new Set);h(this,_);h(this,f);h(this,y,!1);h(this,w,t=>{t.kind!=="other"||!t.parlay_state||["bid","unsold"].includes(t.parlay_state)||(t.parlay_state!=="open"&&e(this,g).add(t.parlay),e(this,f)??m(this,f,setTimeout(()=>{m(this,f,void 0),c(this,a,P).call(this),m(this,y,!0),c(this,a,O).call(this)},Y(J))))})}connectedCallback(){super.connectedCallback(),k.listeners.add(e(this,w)),e(this,d).start().then(()=>c(this,a,P).call(this)),m(this,_,setInterval(()=>c(this,a,O).call(this),lt))}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(e(this,w)),clearInterval(e(this,_)),clearTimeout(e(this,f))}render(){return e(this,d).show(()=>{let t=[...e(this,a,S),...e(this,a,V).filter(s=>s.state!=="open")];if(!t.length&&!Q("sale"))return l``;G(t.flatMap(({legs:s})=>s));let r=()=>{m(this,b,e(this,b)*2),c(this,a,P).call(this)};return l`<section class="parlays">
        <h2>${i("Your parlays")}</h2>
        ${tt("sale",3)} ${this.alert()}
        ${K(t,({id:s})=>s,s=>c(this,a,st).call(this,s))}
        ${e(this,u).value?.next_cursor&&e(this,a,N)<D?l`<button @click=${r}>${i("Show more")}</button>`:""}
      </section>`},0)}};b=new WeakMap,d=new WeakMap,u=new WeakMap,g=new WeakMap,_=new WeakMap,f=new WeakMap,y=new WeakMap,w=new WeakMap,a=new WeakSet,N=function(){return Math.min(D,(e(this,d).value?.data.length??0)+e(this,b))},O=function(){!j()||!(e(this,y)||e(this,a,S).some(x))||(m(this,y,!1),e(this,d).refresh())},P=function(){k.status?.history&&e(this,u).refresh()},V=function(){let t=s=>[s,...s.legs].filter(n=>n.state!=="open").length,r=new Map;for(let s of[...e(this,d).current()?.data??[],...e(this,u).current()?.data??[]])(!r.has(s.id)||t(s)>t(r.get(s.id)))&&r.set(s.id,s);return[...r.values()].sort((s,n)=>n.id-s.id)},S=function(){return e(this,a,V).filter(t=>t.state==="open"&&!e(this,g).has(t.id))},st=function(t){let[r,s]=[t.state==="open",T(t.stake)];return l`<article class="panel">
      <header>
        <h3>${r?i($`${s} pays ${M(t.payout)}`):i($`${s} paid ${M(t.returned)}`)}</h3>
        ${r?l`<small>${I(t.placed_at)}</small>`:it(t.state)}
      </header>
      <ul class="legs">
        ${t.legs.map(n=>dt(n,r))}
      </ul>
      ${r?c(this,a,at).call(this,t):""}
    </article>`},at=function(t){let[{selling:r},s]=[this,ht(t)];if(r?.id===t.id)return l`<div class="bar">
        <p>${i($`Take ${T(r.cash_out)} now, and end this parlay?`)}</p>
        <p>
          ${this.button(i("Keep it"),async()=>this.selling=void 0)}
          ${this.button(i("Confirm"),()=>c(this,a,rt).call(this,r),"main")}
        </p>
      </div>`;if(!s)return l`<small
        >${x(t)?i("There is no offer to cash out at the moment."):i("You cannot cash out until the matches that have started are decided.")}</small
      >`;let n=async()=>{await e(this,d).refresh(),this.selling=e(this,a,S).find(({id:R,cash_out:ot})=>R===t.id&&ot)};return l`<button ?disabled=${this.isBusy||X("sale")} @click=${this.act(n)}>
      ${i($`Cash out for ${T(s)}`)}
    </button>`},rt=async function({id:t,cash_out:r,legs:s,stake:n,price:R}){await Z("sale",`/v1/parlays/${t}/cash-out`,{amount:r},s,{stake:0,sale:Number(n)/Number(R)}),this.selling=void 0,await e(this,d).refresh(),this.querySelector(".answer")?.scrollIntoView({block:"nearest"})},C([q()],v.prototype,"selling",2),v=C([F("own-parlays")],v);var x=({legs:o})=>o.every(p=>p.state!=="open"||(A(p)?.starts_at??1/0)>U()),ht=o=>x(o)?o.cash_out:null,it=o=>l`<b class=${et[o][1]}>${et[o][0]}</b>`;function dt(o,p){let t=A(o),r=t&&W(t.event),n=r&&r.home_score!==null&&`${r.home_score} \u2013 ${r.away_score}`||p&&o.state==="open"&&t?.starts_at&&I(t.starts_at);return l`<li>
    <p>
      <b>${H(o)}</b> ${B(o.price)}
      <small>${t&&l`<a href="/events/${t.event}">${t.event_name}</a>`}</small>
    </p>
    <p>${p||o.state!=="open"?it(o.state):""}<small>${n||""}</small></p>
  </li>`}export{v as OwnParlays};
