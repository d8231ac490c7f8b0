import{o as tt,p as et,s as st,t as at}from"./chunk-T74LWR5Y.js";import{a as z}from"./chunk-XZWFM3DE.js";import{Db as j,G as B,I as E,J as A,N as G,Ob as H,Qb as Q,Ub as Z,_ as D,a as l,ca as M,d as L,f as q,g as U,o as Y,oa as J,qa as k,t as C,ta as N,tb as K,ub as W,xb as I,yb as X}from"./chunk-V7LE6ZEI.js";import{a as S,b as s,c as n,d as c,e as h,g as y,h as i}from"./chunk-QR4VDYGK.js";var ht=5e3,ct=5,rt=500,it={open:[i("Undecided"),"soft"],won:[`\u2713 ${i("Won")}`,"up"],lost:[`\u2715 ${i("Lost")}`,"down"],dropped:[i("Dropped out"),"soft"],cashed_out:[i("Cashed out"),"soft"],refunded:[i("Refunded"),"soft"]},v,d,u,g,w,f,$,_,a,O,x,T,V,P,ot,lt,nt,b=class extends z{constructor(){super(...arguments);n(this,a);n(this,v,ct);n(this,d,new N(()=>C(`/v1/parlays?limit=${rt}`)));n(this,u,new N(()=>C(`/v1/past-parlays?limit=${Math.min(rt,s(this,a,O))}`,s(this,a,O))));n(this,g,new Set);n(this,w);n(this,f);n(this,$,!1);n(this,_,t=>{t.kind!=="other"||!t.parlay_state||["bid","unsold"].includes(t.parlay_state)||(t.parlay_state!=="open"&&s(this,g).add(t.parlay),s(this,f)??c(this,f,setTimeout(()=>{c(this,f,void 0),h(this,a,T).call(this),c(this,$,!0),h(this,a,x).call(this)},Y(J))))})}connectedCallback(){super.connectedCallback(),k.listeners.add(s(this,_)),s(this,d).start().then(()=>h(this,a,T).call(this)),c(this,w,setInterval(()=>h(this,a,x).call(this),ht))}disconnectedCallback(){super.disconnectedCallback(),k.listeners.delete(s(this,_)),clearInterval(s(this,w)),clearTimeout(s(this,f))}render(){return s(this,d).show(()=>{let t=[...s(this,a,P),...s(this,a,V).filter(e=>e.state!=="open")];if(!t.length&&!tt("sale"))return l``;W(t.flatMap(({legs:e})=>e));let r=()=>{c(this,v,s(this,v)*2),h(this,a,T).call(this)};return l`<section class="parlays">
        <h2>${i("Your parlays")}</h2>
        ${at("sale",3)} ${this.alert()}
        ${K(t,({id:e})=>e,e=>h(this,a,ot).call(this,e))}
        ${s(this,u).value?.next_cursor?l`<button @click=${r}>${i("Show more")}</button>`:""}
      </section>`},0)}};v=new WeakMap,d=new WeakMap,u=new WeakMap,g=new WeakMap,w=new WeakMap,f=new WeakMap,$=new WeakMap,_=new WeakMap,a=new WeakSet,O=function(){return(s(this,d).value?.data.length??0)+s(this,v)},x=function(){!Z()||!(s(this,$)||s(this,a,P).some(F))||(c(this,$,!1),s(this,d).refresh())},T=function(){k.status?.history&&s(this,u).refresh()},V=function(){let t=e=>[e,...e.legs].filter(m=>m.state!=="open").length,r=new Map;for(let e of[...s(this,d).current()?.data??[],...s(this,u).current()?.data??[]])(!r.has(e.id)||t(e)>t(r.get(e.id)))&&r.set(e.id,e);return[...r.values()].sort((e,m)=>m.id-e.id)},P=function(){return s(this,a,V).filter(t=>t.state==="open"&&!s(this,g).has(t.id))},ot=function(t){let[r,e]=[t.state==="open",B(t.stake)];return l`<article class="panel">
      <header>
        <h3>
          ${r?i(y`${e} pays ${A(t.payout)}`):i(y`${e} paid ${A(t.returned)}`)}
        </h3>
        ${r?l`<small>${D(t.placed_at)}</small>`:dt(t.state)}
      </header>
      <small
        >${i("Combined odds")}
        ${M(t.price)}${r?"":` \xB7 ${i("Profit")} ${G(Number(t.returned)-Number(t.stake)).text}`}</small
      >
      <ul class="legs">
        ${t.legs.map(m=>ut(m,r))}
      </ul>
      ${r?h(this,a,lt).call(this,t):""}
    </article>`},lt=function(t){let[{selling:r},e]=[this,pt(t)];if(r?.id===t.id)return l`<div class="bar">
        <p>${i(y`Take ${E(r.cash_out)} now, and end this parlay?`)}</p>
        <p>
          ${this.button(i("Keep it"),async()=>this.selling=void 0)}
          ${this.button(i("Confirm"),()=>h(this,a,nt).call(this,r),"main")}
        </p>
      </div>`;if(!e)return l`<small
        >${F(t)?i("There is no offer to cash out at the moment."):i("You cannot cash out until the matches that have started are decided.")}</small
      >`;let m=async()=>{await s(this,d).refresh(),this.selling=s(this,a,P).find(({id:R,cash_out:mt})=>R===t.id&&mt)};return l`<button ?disabled=${this.isBusy||et("sale")} @click=${this.act(m)}>
      ${i(y`Cash out for ${E(e)}`)}
    </button>`},nt=async function({id:t,cash_out:r,legs:e,stake:m,price:R}){await st("sale",`/v1/parlays/${t}/cash-out`,{amount:r},e,{stake:0,sale:Number(m)/Number(R)}),this.selling=void 0,await s(this,d).refresh(),this.querySelector(".answer")?.scrollIntoView({block:"nearest"})},S([q()],b.prototype,"selling",2),b=S([L("own-parlays")],b);var F=({legs:o})=>o.every(p=>p.state!=="open"||(I(p)?.starts_at??1/0)>U()),pt=o=>F(o)?o.cash_out:null,dt=o=>l`<b class=${it[o][1]}>${it[o][0]}</b>`;function ut(o,p){let t=I(o),e=t&&Q(t,H(t.match_event??t.event))||p&&o.state==="open"&&t?.starts_at&&D(t.starts_at);return l`<li>
    <p>
      <b>${X(o)}</b> ${M(o.price)}
      <small>${t&&l`<a href="/events/${t.event}">${t.event_name}</a>`}</small>
      ${t?.line?l`<small>${j(t,o.outcome)}</small>`:""}
    </p>
    <p>${p||o.state!=="open"?dt(o.state):""}<small>${e||""}</small></p>
  </li>`}export{b as OwnParlays};
