import{o as z,p as H,s as Q,t as Z}from"./chunk-AFSKCHT3.js";import{a as j}from"./chunk-TT2NUQAY.js";import{Ab as W,E as T,F as A,Fb as X,W as M,_ as I,a as l,d as L,f as q,g as U,la as B,na as k,nb as G,o as Y,pb as J,qa as D,sb as N,t as E,tb as K}from"./chunk-SWLZOS3K.js";import{a as C,b as e,c as d,d as m,e as c,g as $,h as i}from"./chunk-6B5VW6FX.js";var lt=5e3,nt=5,tt=500,et={open:[i("Undecided"),"soft"],won:[`\u2713 ${i("Won")}`,"up"],lost:[`\u2715 ${i("Lost")}`,"down"],dropped:[i("Dropped out"),"soft"],cashed_out:[i("Cashed out"),"soft"],refunded:[i("Refunded"),"soft"]},b,h,u,g,_,f,y,w,a,V,x,P,O,R,st,at,rt,v=class extends j{constructor(){super(...arguments);d(this,a);d(this,b,nt);d(this,h,new D(()=>E(`/v1/parlays?limit=${tt}`)));d(this,u,new D(()=>E(`/v1/past-parlays?limit=${Math.min(tt,e(this,a,V))}`,e(this,a,V))));d(this,g,new Set);d(this,_);d(this,f);d(this,y,!1);d(this,w,t=>{t.kind!=="other"||!t.parlay_state||["bid","unsold"].includes(t.parlay_state)||(t.parlay_state!=="open"&&e(this,g).add(t.parlay),e(this,f)??m(this,f,setTimeout(()=>{m(this,f,void 0),c(this,a,P).call(this),m(this,y,!0),c(this,a,x).call(this)},Y(B))))})}connectedCallback(){super.connectedCallback(),k.listeners.add(e(this,w)),e(this,h).start().then(()=>c(this,a,P).call(this)),m(this,_,setInterval(()=>c(this,a,x).call(this),lt))}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(e(this,w)),clearInterval(e(this,_)),clearTimeout(e(this,f))}render(){return e(this,h).show(()=>{let t=[...e(this,a,R),...e(this,a,O).filter(s=>s.state!=="open")];if(!t.length&&!z("sale"))return l``;J(t.flatMap(({legs:s})=>s));let r=()=>{m(this,b,e(this,b)*2),c(this,a,P).call(this)};return l`<section class="parlays">
        <h2>${i("Your parlays")}</h2>
        ${Z("sale",3)} ${this.alert()}
        ${G(t,({id:s})=>s,s=>c(this,a,st).call(this,s))}
        ${e(this,u).value?.next_cursor?l`<button @click=${r}>${i("Show more")}</button>`:""}
      </section>`},0)}};b=new WeakMap,h=new WeakMap,u=new WeakMap,g=new WeakMap,_=new WeakMap,f=new WeakMap,y=new WeakMap,w=new WeakMap,a=new WeakSet,V=function(){return(e(this,h).value?.data.length??0)+e(this,b)},x=function(){!X()||!(e(this,y)||e(this,a,R).some(F))||(m(this,y,!1),e(this,h).refresh())},P=function(){k.status?.history&&e(this,u).refresh()},O=function(){let t=s=>[s,...s.legs].filter(n=>n.state!=="open").length,r=new Map;for(let s of[...e(this,h).current()?.data??[],...e(this,u).current()?.data??[]])(!r.has(s.id)||t(s)>t(r.get(s.id)))&&r.set(s.id,s);return[...r.values()].sort((s,n)=>n.id-s.id)},R=function(){return e(this,a,O).filter(t=>t.state==="open"&&!e(this,g).has(t.id))},st=function(t){let[r,s]=[t.state==="open",T(t.stake)];return l`<article class="panel">
      <header>
        <h3>${r?i($`${s} pays ${A(t.payout)}`):i($`${s} paid ${A(t.returned)}`)}</h3>
        ${r?l`<small>${M(t.placed_at)}</small>`:it(t.state)}
      </header>
      <small>${i("Combined odds")} ${I(t.price)}</small>
      <ul class="legs">
        ${t.legs.map(n=>ht(n,r))}
      </ul>
      ${r?c(this,a,at).call(this,t):""}
    </article>`},at=function(t){let[{selling:r},s]=[this,dt(t)];if(r?.id===t.id)return l`<div class="bar">
        <p>${i($`Take ${T(r.cash_out)} now, and end this parlay?`)}</p>
        <p>
          ${this.button(i("Keep it"),async()=>this.selling=void 0)}
          ${this.button(i("Confirm"),()=>c(this,a,rt).call(this,r),"main")}
        </p>
      </div>`;if(!s)return l`<small
        >${F(t)?i("There is no offer to cash out at the moment."):i("You cannot cash out until the matches that have started are decided.")}</small
      >`;let n=async()=>{await e(this,h).refresh(),this.selling=e(this,a,R).find(({id:S,cash_out:ot})=>S===t.id&&ot)};return l`<button ?disabled=${this.isBusy||H("sale")} @click=${this.act(n)}>
      ${i($`Cash out for ${T(s)}`)}
    </button>`},rt=async function({id:t,cash_out:r,legs:s,stake:n,price:S}){await Q("sale",`/v1/parlays/${t}/cash-out`,{amount:r},s,{stake:0,sale:Number(n)/Number(S)}),this.selling=void 0,await e(this,h).refresh(),this.querySelector(".answer")?.scrollIntoView({block:"nearest"})},C([q()],v.prototype,"selling",2),v=C([L("own-parlays")],v);var F=({legs:o})=>o.every(p=>p.state!=="open"||(N(p)?.starts_at??1/0)>U()),dt=o=>F(o)?o.cash_out:null,it=o=>l`<b class=${et[o][1]}>${et[o][0]}</b>`;function ht(o,p){let t=N(o),r=t&&W(t.event),n=r&&r.home_score!==null&&`${r.home_score} \u2013 ${r.away_score}`||p&&o.state==="open"&&t?.starts_at&&M(t.starts_at);return l`<li>
    <p>
      <b>${K(o)}</b> ${I(o.price)}
      <small>${t&&l`<a href="/events/${t.event}">${t.event_name}</a>`}</small>
    </p>
    <p>${p||o.state!=="open"?it(o.state):""}<small>${n||""}</small></p>
  </li>`}export{v as OwnParlays};
