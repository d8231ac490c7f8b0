import{o as H,p as Q,s as Z,t as tt}from"./chunk-NXE2ML6V.js";import{a as z}from"./chunk-B4RRR3A5.js";import{Bb as X,E as B,G as E,Gb as j,H as A,Y as D,a as l,aa as M,d as L,f as q,g as U,na as G,o as Y,ob as J,pa as T,qb as K,sa as I,t as C,tb as N,ub as W}from"./chunk-3F7Z6WTU.js";import{a as S,b as e,c as d,d as m,e as c,g as $,h as i}from"./chunk-XUZFRRU7.js";var nt=5e3,dt=5,et=500,st={open:[i("Undecided"),"soft"],won:[`\u2713 ${i("Won")}`,"up"],lost:[`\u2715 ${i("Lost")}`,"down"],dropped:[i("Dropped out"),"soft"],cashed_out:[i("Cashed out"),"soft"],refunded:[i("Refunded"),"soft"]},b,h,u,g,w,f,y,_,a,V,x,k,O,P,at,rt,it,v=class extends z{constructor(){super(...arguments);d(this,a);d(this,b,dt);d(this,h,new I(()=>C(`/v1/parlays?limit=${et}`)));d(this,u,new I(()=>C(`/v1/past-parlays?limit=${Math.min(et,e(this,a,V))}`,e(this,a,V))));d(this,g,new Set);d(this,w);d(this,f);d(this,y,!1);d(this,_,t=>{t.kind!=="other"||!t.parlay_state||["bid","unsold"].includes(t.parlay_state)||(t.parlay_state!=="open"&&e(this,g).add(t.parlay),e(this,f)??m(this,f,setTimeout(()=>{m(this,f,void 0),c(this,a,k).call(this),m(this,y,!0),c(this,a,x).call(this)},Y(G))))})}connectedCallback(){super.connectedCallback(),T.listeners.add(e(this,_)),e(this,h).start().then(()=>c(this,a,k).call(this)),m(this,w,setInterval(()=>c(this,a,x).call(this),nt))}disconnectedCallback(){super.disconnectedCallback(),T.listeners.delete(e(this,_)),clearInterval(e(this,w)),clearTimeout(e(this,f))}render(){return e(this,h).show(()=>{let t=[...e(this,a,P),...e(this,a,O).filter(s=>s.state!=="open")];if(!t.length&&!H("sale"))return l``;K(t.flatMap(({legs:s})=>s));let r=()=>{m(this,b,e(this,b)*2),c(this,a,k).call(this)};return l`<section class="parlays">
        <h2>${i("Your parlays")}</h2>
        ${tt("sale",3)} ${this.alert()}
        ${J(t,({id:s})=>s,s=>c(this,a,at).call(this,s))}
        ${e(this,u).value?.next_cursor?l`<button @click=${r}>${i("Show more")}</button>`:""}
      </section>`},0)}};b=new WeakMap,h=new WeakMap,u=new WeakMap,g=new WeakMap,w=new WeakMap,f=new WeakMap,y=new WeakMap,_=new WeakMap,a=new WeakSet,V=function(){return(e(this,h).value?.data.length??0)+e(this,b)},x=function(){!j()||!(e(this,y)||e(this,a,P).some(F))||(m(this,y,!1),e(this,h).refresh())},k=function(){T.status?.history&&e(this,u).refresh()},O=function(){let t=s=>[s,...s.legs].filter(n=>n.state!=="open").length,r=new Map;for(let s of[...e(this,h).current()?.data??[],...e(this,u).current()?.data??[]])(!r.has(s.id)||t(s)>t(r.get(s.id)))&&r.set(s.id,s);return[...r.values()].sort((s,n)=>n.id-s.id)},P=function(){return e(this,a,O).filter(t=>t.state==="open"&&!e(this,g).has(t.id))},at=function(t){let[r,s]=[t.state==="open",B(t.stake)];return l`<article class="panel">
      <header>
        <h3>
          ${r?i($`${s} pays ${A(t.payout)}`):i($`${s} paid ${A(t.returned)}`)}
        </h3>
        ${r?l`<small>${D(t.placed_at)}</small>`:ot(t.state)}
      </header>
      <small>${i("Combined odds")} ${M(t.price)}</small>
      <ul class="legs">
        ${t.legs.map(n=>ct(n,r))}
      </ul>
      ${r?c(this,a,rt).call(this,t):""}
    </article>`},rt=function(t){let[{selling:r},s]=[this,ht(t)];if(r?.id===t.id)return l`<div class="bar">
        <p>${i($`Take ${E(r.cash_out)} now, and end this parlay?`)}</p>
        <p>
          ${this.button(i("Keep it"),async()=>this.selling=void 0)}
          ${this.button(i("Confirm"),()=>c(this,a,it).call(this,r),"main")}
        </p>
      </div>`;if(!s)return l`<small
        >${F(t)?i("There is no offer to cash out at the moment."):i("You cannot cash out until the matches that have started are decided.")}</small
      >`;let n=async()=>{await e(this,h).refresh(),this.selling=e(this,a,P).find(({id:R,cash_out:lt})=>R===t.id&&lt)};return l`<button ?disabled=${this.isBusy||Q("sale")} @click=${this.act(n)}>
      ${i($`Cash out for ${E(s)}`)}
    </button>`},it=async function({id:t,cash_out:r,legs:s,stake:n,price:R}){await Z("sale",`/v1/parlays/${t}/cash-out`,{amount:r},s,{stake:0,sale:Number(n)/Number(R)}),this.selling=void 0,await e(this,h).refresh(),this.querySelector(".answer")?.scrollIntoView({block:"nearest"})},S([q()],v.prototype,"selling",2),v=S([L("own-parlays")],v);var F=({legs:o})=>o.every(p=>p.state!=="open"||(N(p)?.starts_at??1/0)>U()),ht=o=>F(o)?o.cash_out:null,ot=o=>l`<b class=${st[o][1]}>${st[o][0]}</b>`;function ct(o,p){let t=N(o),r=t&&X(t.event),n=r&&r.home_score!==null&&`${r.home_score} \u2013 ${r.away_score}`||p&&o.state==="open"&&t?.starts_at&&D(t.starts_at);return l`<li>
    <p>
      <b>${W(o)}</b> ${M(o.price)}
      <small>${t&&l`<a href="/events/${t.event}">${t.event_name}</a>`}</small>
    </p>
    <p>${p||o.state!=="open"?ot(o.state):""}<small>${n||""}</small></p>
  </li>`}export{v as OwnParlays};
