import{c as H,d as L,e as Q,r as X,s as Z,v as tt,w as et}from"./chunk-G7VWNE3D.js";import{a as G}from"./chunk-KADKTQRM.js";import{D as S,E as M,R as O,V as B,Ya as W,_a as j,a as l,d as J,f as q,fa as K,g as U,ha as R,ja as I,jb as z,o as Y,s as N}from"./chunk-YF72VYU4.js";import{a as C,b as s,c as d,d as u,e as c,g as v,h as i}from"./chunk-7TXQGNMD.js";var dt=5e3,ht=5,x=500,st={open:[i("Undecided"),"soft"],won:[`\u2713 ${i("Won")}`,"up"],lost:[`\u2715 ${i("Lost")}`,"down"],dropped:[i("Dropped out"),"soft"],cashed_out:[i("Cashed out"),"soft"],refunded:[i("Refunded"),"soft"]},w,h,p,k,T,f,_,y,P,r,A,D,E,V,g,rt,it,ot,b=class extends G{constructor(){super(...arguments);d(this,r);d(this,w,ht);d(this,h,new I(()=>N(`/v1/parlays?limit=${x}`)));d(this,p,new I(()=>N(`/v1/past-parlays?limit=${s(this,r,A)}`)));d(this,k,new Set);d(this,T);d(this,f);d(this,_,"");d(this,y,!1);d(this,P,t=>{t.kind!=="other"||!t.parlay_state||["bid","unsold"].includes(t.parlay_state)||(t.parlay_state!=="open"&&s(this,k).add(t.parlay),s(this,f)??u(this,f,setTimeout(()=>{u(this,f,void 0),c(this,r,E).call(this),u(this,y,!0),c(this,r,D).call(this)},Y(K))))})}connectedCallback(){super.connectedCallback(),R.listeners.add(s(this,P)),s(this,h).start().then(()=>c(this,r,E).call(this)),u(this,T,setInterval(()=>c(this,r,D).call(this),dt))}disconnectedCallback(){super.disconnectedCallback(),R.listeners.delete(s(this,P)),clearInterval(s(this,T)),clearTimeout(s(this,f))}updated(){let t=e=>s(this,r,g).reduce((n,$)=>n+Number(e($)),0),a={stake:t(e=>e.stake),payout:t(e=>e.payout),worth:t(e=>at(e)??e.stake)};!s(this,h).value||s(this,_)===JSON.stringify(a)||(u(this,_,JSON.stringify(a)),this.dispatchEvent(new CustomEvent("totals",{detail:a})))}render(){return s(this,h).show(()=>{let t=[...s(this,r,g),...s(this,r,V).filter(e=>e.state!=="open")];if(!t.length&&!X("sale"))return l``;H(t.flatMap(({legs:e})=>e));let a=()=>{u(this,w,s(this,w)*2),c(this,r,E).call(this)};return l`<section class="parlays">
        <h2>${i("Your parlays")}</h2>
        ${et("sale",3)} ${this.alert()}
        ${W(t,({id:e})=>e,e=>c(this,r,rt).call(this,e))}
        ${s(this,p).value?.next_cursor&&s(this,r,A)<x?l`<button @click=${a}>${i("Show more")}</button>`:""}
      </section>`},0)}};w=new WeakMap,h=new WeakMap,p=new WeakMap,k=new WeakMap,T=new WeakMap,f=new WeakMap,_=new WeakMap,y=new WeakMap,P=new WeakMap,r=new WeakSet,A=function(){return Math.min(x,(s(this,h).value?.data.length??0)+s(this,w))},D=function(){!z()||!(s(this,y)||s(this,r,g).some(F))||(u(this,y,!1),s(this,h).refresh())},E=function(){R.status?.history&&s(this,p).refresh()},V=function(){let t=e=>[e,...e.legs].filter(n=>n.state!=="open").length,a=new Map;for(let e of[...s(this,h).current()?.data??[],...s(this,p).current()?.data??[]])(!a.has(e.id)||t(e)>t(a.get(e.id)))&&a.set(e.id,e);return[...a.values()].sort((e,n)=>n.id-e.id)},g=function(){return s(this,r,V).filter(t=>t.state==="open"&&!s(this,k).has(t.id))},rt=function(t){let[a,e]=[t.state==="open",S(t.stake)];return l`<article class="panel">
      <header>
        <h3>${a?i(v`${e} pays ${M(t.payout)}`):i(v`${e} paid ${M(t.returned)}`)}</h3>
        ${a?l`<small>${O(t.placed_at)}</small>`:nt(t.state)}
      </header>
      <ul class="legs">
        ${t.legs.map(n=>ct(n,a))}
      </ul>
      ${a?c(this,r,it).call(this,t):""}
    </article>`},it=function(t){let[{selling:a},e]=[this,at(t)];if(a?.id===t.id)return l`<div class="bar">
        <p>${i(v`Take ${S(a.cash_out)} now, and end this parlay?`)}</p>
        <p>
          ${this.button(i("Keep it"),async()=>this.selling=void 0)}
          ${this.button(i("Confirm"),()=>c(this,r,ot).call(this,a),"main")}
        </p>
      </div>`;if(!e)return l`<small
        >${F(t)?i("There is no offer to cash out at the moment."):i("You cannot cash out until the matches that have started are decided.")}</small
      >`;let n=async()=>{await s(this,h).refresh(),this.selling=s(this,r,g).find(({id:$,cash_out:lt})=>$===t.id&&lt)};return l`<button ?disabled=${this.isBusy||Z("sale")} @click=${this.act(n)}>
      ${i(v`Cash out for ${S(e)}`)}
    </button>`},ot=async function({id:t,cash_out:a,legs:e,stake:n,price:$}){await tt("sale",`/v1/parlays/${t}/cash-out`,{amount:a},e,{stake:0,sale:Number(n)/Number($)}),this.selling=void 0,await s(this,h).refresh(),this.querySelector(".answer")?.scrollIntoView({block:"nearest"})},C([q()],b.prototype,"selling",2),b=C([J("own-parlays")],b);var F=({legs:o})=>o.every(m=>m.state!=="open"||(L(m)?.starts_at??1/0)>U()),at=o=>F(o)?o.cash_out:null,nt=o=>l`<b class=${st[o][1]}>${st[o][0]}</b>`;function ct(o,m){let t=L(o),a=t&&j(t.event),n=a&&a.home_score!==null&&`${a.home_score} \u2013 ${a.away_score}`||m&&o.state==="open"&&t?.starts_at&&O(t.starts_at);return l`<li>
    <p>
      <b>${Q(o)}</b> ${B(o.price)}
      <small>${t&&l`<a href="/events/${t.event}">${t.event_name}</a>`}</small>
    </p>
    <p>${m||o.state!=="open"?nt(o.state):""}<small>${n||""}</small></p>
  </li>`}export{b as OwnParlays};
