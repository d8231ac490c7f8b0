import"./chunk-Y26WFMHR.js";import{a as At,d as Pt,e as _t,i as Ct}from"./chunk-WII7YHP3.js";import{c as Wt}from"./chunk-R7C3TCUT.js";import{b as Nt,c as st}from"./chunk-4LT57BD2.js";import"./chunk-BOMT2XXO.js";import{b as Dt}from"./chunk-YM45BGAR.js";import{c as $t,f as St}from"./chunk-Q2MYET44.js";import"./chunk-MT765HFY.js";import{C as ot,a as K,e as Tt,f as _,i as xt,m as Et,p as z,u as Rt,v as F,x as It}from"./chunk-22JW2IEE.js";import{c}from"./chunk-TDMC75YQ.js";import{a as P,c as w}from"./chunk-YUGXYYUZ.js";import"./chunk-BXUDQWXJ.js";import{C as H,J as j,N as G,R as gt,W as m,a as l,b as u,c as p,d as tt,e as f,ha as vt,i,ia as kt,l as yt,n as S,o as bt,r as et,sa as V,v as M,y as U}from"./chunk-5PQNY5ZP.js";var Jt=6e4,Mt=11*6e4,Xt=15*6e4,Ut=new Map,at=new Map,nt=new Set,T=()=>c.session?.address??"",k=()=>Ut.get(T()),Vt=()=>at.get(T())??"",zt=()=>{at.delete(T())},v=(e=T())=>xt(_[`payments ${e}`]),E=()=>v().some(({wait:e})=>e!=="booking"),C=e=>e.replace(/^./,n=>n.toUpperCase()).replace(/\.?$/,".");function x(e,n,t){let s=v(e).filter(({authorization:o})=>o!==n.authorization);t?at.set(e,t):s.push(n),_[`payments ${e}`]=JSON.stringify(s),M()}var it=({tappedAt:e,signedAt:n})=>e!==void 0&&(!bt()||S()>e+Jt&&S()<n+Mt),Yt=e=>x(T(),{...e,tappedAt:S()});async function Qt({authorization:e,signature:n,amount:t,signedAt:s}){let o=S()>s+Mt,a=o&&await G("/v1/relays",{authorization:e,signature:n}).catch(()=>{});return!o||a&&a.state==="done"?`${m(t)} is in your cash.`:Ct(m(t))}async function rt(){let e=T();for(let t of v(e))t.wait!=="booking"&&qt(e,t,!1);let n=await j("/v1/wallet");Ut.set(e,n);for(let t of v(e))t.entry===void 0||t.entry>n.booked_entry||(c.session?.account||(await c.loadSession()).account)&&x(e,t,await Qt(t));return M(),n}var lt=()=>document.querySelector("meta[name=vault]")?.content??c.status.vault.address;function Zt({primaryType:e,message:n},t,s){let[o,a=""]=t.split(".");if(!(e===(s?"TransferWithAuthorization":"ReceiveWithAuthorization")&&n.to.toLowerCase()===(s??lt()).toLowerCase()&&n.value===String(BigInt(o+a.padEnd(6,"0")))))throw new Error("The server has prepared another payment than yours. Nothing was signed.")}async function te(e,n,t){return e===z?(await(await Et(import("./passkey-DSZ4GY3C.js"))).unlock(n)).signData(t):(await Tt(e,n,c.status.vault.chain_id),e.request({method:"eth_signTypedData_v4",params:[n,JSON.stringify(t)]}))}async function J(e,n,t){let s=T();zt();let o=await St(()=>G("/v1/relays/prepare",{amount:n,to:t}));Zt(o.typed_data,n,t);let a=await te(e,s,o.typed_data),{authorization:r}=o,d={authorization:r,signature:a,amount:n,to:t,signedAt:S(),wait:"waiting"};t&&(d.tappedAt=S()),x(s,d),qt(s,d,!0)}async function qt(e,n,t){if(!nt.has(n.authorization)){nt.add(n.authorization);for(let s=t;e===T()&&!await ee(e,n,s);s=!1)await At();nt.delete(n.authorization)}}async function ee(e,n,t){let s=v(e).find(({authorization:b})=>b===n.authorization)??n;if(!t&&it(s))return!1;let{authorization:o,signature:a,amount:r,to:d}=s,h=b=>(x(e,s,b),!0),y;try{y=await G("/v1/relays",{authorization:o,signature:a})}catch(b){return t&&b instanceof H&&b.status==="rejected"?h(C(b.message)):S()>s.signedAt+Xt?h(`We can\u2019t tell whether ${m(r)} was sent. Check what your wallet holds before you try again.`):(x(e,{...s,wait:"unreachable"}),!1)}return y.state==="failed"?h(`${C(y.message)} Your money is still in your wallet.`):y.state!=="done"?(x(e,{...s,wait:y.state,tappedAt:void 0,refusal:y.message}),!1):(await rt().catch(()=>{}),d?h(`${m(r)} was sent to ${V(d)}.`):(x(e,{...s,wait:"booking",entry:y.entry}),!0))}var Lt=3,dt=e=>!!_[`words saved ${e}`],W,Bt,Ot,N,X,Q,A=class extends U{constructor(){super(...arguments);p(this,W);this.owner="";this.words=[];this.asked=[];this.trouble="";p(this,N,()=>this.querySelector("dialog").close());p(this,X,()=>{let t=this.words.length/Lt;this.trouble="",this.asked=Array.from({length:Lt},(s,o)=>Math.floor((o+Math.random())*t))});p(this,Q,t=>{t.preventDefault();let s=[...this.querySelectorAll("input")].map(({value:a})=>a.trim().toLowerCase()),o=this.asked.find((a,r)=>s[r]!==this.words[a]);if(o!==void 0)return void(this.trouble=`Word ${o+1} is not right. Look at the words again.`);_[`words saved ${this.owner}`]="yes",u(this,N).call(this),M()})}firstUpdated(){this.querySelector("dialog").showModal()}updated(t){t.has("asked")&&this.querySelector("input")?.focus()}render(){return i`<dialog class="panel" aria-labelledby="words" @close=${()=>this.remove()}>
      <div class="money">
        <div class="bar">
          <h2 id="words">Your recovery words</h2>
          <button class="close" aria-label="Close" @click=${u(this,N)}>✕</button>
        </div>
        ${this.asked.length?f(this,W,Ot).call(this):f(this,W,Bt).call(this)}
      </div>
    </dialog>`}};W=new WeakSet,Bt=function(){let t=K(c.status.vault.chain_id);return i`<p>
        Write them on paper, in this order. They open your money if you lose the passkey, or if this site is gone.
        <b>Whoever has them can take it.</b> We never ask for all of them.
      </p>
      <ol class="words" translate="no">
        ${this.words.map(s=>i`<li>${s}</li>`)}
      </ol>
      <small
        >Also keep this: your cash is on ${t}, in the vault ${lt()}. Never send USDC there: it would be
        lost.</small
      >
      <button class="main" @click=${dt(this.owner)?u(this,N):u(this,X)}>
        I have written them down
      </button>`},Ot=function(){return i`<form @submit=${u(this,Q)} @input=${()=>this.trouble=""}>
      <p>Enter these words from your copy.</p>
      ${this.asked.map(t=>i`<label for="word-${t}"><b>Word ${t+1}</b></label>
            <input
              type="text"
              id="word-${t}"
              autocomplete="off"
              autocapitalize="none"
              autocorrect="off"
              spellcheck="false"
            />`)}
      <button class="main">Confirm</button>
      <button type="button" @click=${()=>this.asked=[]}>Show the words again</button>
      <p class="note" role="alert">${this.trouble}</p>
    </form>`},N=new WeakMap,X=new WeakMap,Q=new WeakMap,l([w()],A.prototype,"asked",2),l([w()],A.prototype,"trouble",2),A=l([P("words-dialog")],A);async function Ht(e){let{words:n}=await Wt(e);document.body.append(Object.assign(new A,{owner:e,words:n}))}var ct=3e3,se=15e3,jt=100,oe="0xa9059cbb",Z=()=>c.session.address,ut=()=>K(c.status.vault.chain_id),mt=()=>`Confirm ${F()===z?"with your passkey":"in your wallet"}`,pt=()=>m(Math.floor(Number(k()?.usdc??0)*100+1e-6)/100);function Gt(){let e=k();return e&&!e.relay?"The exchange cannot pay for gas at the moment. Your money is safe in your wallet.":e?.relay?.obstacle?C(e.relay.obstacle):""}var I=class extends U{constructor(){super(...arguments);this.works="";this.trouble=""}async attempt(t,s){this.works=t,this.trouble="",await s().catch(o=>this.trouble=o instanceof H?C(ot(o)):ot(o)),this.works="",E()&&this.closest(".money")?.scrollIntoView()}button(t,s,o){let a=this.works||(E()?"A payment is on its way":k()?s:"Reading your wallet\u2026");return i`<button class="main" ?disabled=${!!(a||Gt())} @click=${o}>${a||t}</button>
      <p role="alert">${this.trouble||(E()?"":Gt())}</p>`}};l([w()],I.prototype,"works",2),l([w()],I.prototype,"trouble",2);var $,ht,Kt,L,Ft,Y=class extends I{constructor(){super(...arguments);p(this,$);p(this,L,()=>this.attempt(mt(),()=>Ht(Z())))}connectedCallback(){super.connectedCallback(),f(this,$,ht).call(this)}render(){if(!c.status.vault.relays)return i`<p>This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app.</p>`;if(!dt(Z()))return i`<h2>First, save your recovery words</h2>
        <p>Nobody can reset a passkey. If you lose it, only these twelve words get your money back.</p>
        <button class="main" ?disabled=${!!this.works} @click=${u(this,L)}>
          ${this.works||"Show my recovery words"}
        </button>
        <p role="alert">${this.trouble}</p>`;let{usdc:t="0",relay:s}=k()??{},o=Number(s?.minimum??0),a=Number(t)?Number(t)<o?"Less than the minimum":"":"Waiting for USDC to arrive",r=Rt().find(It),d=$t(this.access??""),h=s&&!s.obstacle&&this.access!==void 0&&!d;return i`${h?f(this,$,Kt).call(this):""}
      <p>
        Your wallet holds <b>${k()?pt():"\u2026"}</b>. ${o?`The minimum is ${m(o)}.`:""}
      </p>
      ${this.button(`Deposit ${pt()}`,d?"You can\u2019t deposit":a,()=>this.attempt(mt(),()=>J(z,t)))}
      <small>
        <button class="plain link" @click=${u(this,L)}>Show my recovery words</button>
        ${r?i` · <button class="plain link" @click=${()=>f(this,$,Ft).call(this,r)}>Get ${jt} test USDC</button>`:""}
      </small>`}};$=new WeakSet,ht=async function(){this.access=(await j("/v1/access").catch(()=>{}))?.code,this.access===void 0&&this.isConnected&&setTimeout(()=>f(this,$,ht).call(this),ct)},Kt=function(){let t=Nt(Z());return i`<p>Send <b>USDC on ${ut()}</b> to your address. Nothing else counts here, and you need no ETH.</p>
      <wallet-address address=${t}></wallet-address>`},L=new WeakMap,Ft=function(t){let s=[Z().slice(2),(jt*1e6).toString(16)].map(a=>a.padStart(64,"0")),o={to:c.status.vault.usdc,data:oe+s.join("")};return this.attempt("Getting test USDC\u2026",async()=>{await t.request({method:"eth_requestAccounts"}),await t.request({method:"eth_sendTransaction",params:[o]})})},l([w()],Y.prototype,"access",2),Y=l([P("passkey-deposit")],Y);var R=class extends I{constructor(){super(...arguments);this.to=""}render(){let{usdc:t="0",relay:s}=k()??{},[o,a]=[this.to.trim(),this.amount??(Number(t)?gt(t):"")],[r,d,h]=[kt(a)??0,Number(t),Number(s?.minimum??0)],y=[[!d,"Your wallet is empty"],[!o,"Enter an address"],[!st(o),"This is no valid address"],[!r,"Enter an amount"],[r>d,"Your wallet holds less"],[r<h&&r<d,"Less than the minimum"],[!F(),"Open the wallet first"]],b=g=>{g.preventDefault(),this.attempt(mt(),async()=>{await J(F(),vt(r),o),[this.to,this.amount]=["",void 0]})},wt=({target:g})=>g.value;return i`<form @submit=${b}>
      <p>Your wallet holds <b>${k()?pt():"\u2026"}</b>. To send your cash, withdraw it first.</p>
      <label for="recipient"><b>Address on ${ut()}</b></label>
      <input
        type="text"
        id="recipient"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        placeholder="0x…"
        .value=${this.to}
        ?disabled=${!!this.works}
        @input=${g=>this.to=wt(g)}
      />
      ${st(o)?i`<small>Check all of it: <code translate="no">${o}</code></small>`:""}
      <label for="usdc"><b>Amount in USDC</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${a}
        ?disabled=${!!this.works}
        @input=${g=>this.amount=wt(g)}
      />
      <small>
        The address must accept USDC on ${ut()}. This cannot be undone.
        ${h?`The minimum is ${m(h)}, or all that your wallet holds.`:""}
      </small>
      ${this.button(`Send ${m(r)} to ${V(o)}`,y.find(([g])=>g)?.[1])}
    </form>`}};l([w()],R.prototype,"to",2),l([w()],R.prototype,"amount",2),R=l([P("wallet-transfer")],R);function ne(e){let{amount:n,to:t,wait:s}=e,o=["Signed","The exchange sends it","The network confirms"],a={waiting:"This takes a few seconds. Keep this page open.",sent:"This takes a few seconds.",unreachable:"The exchange cannot send it at the moment. This page keeps trying. It is sent once at most.",booking:"It arrives by itself. You can close this page."}[s];return i`<div class="payment">
    <h2>${t?`Sending ${m(n)} to ${V(t)}`:`Depositing ${m(n)}`}</h2>
    ${Pt(t?o:[...o,_t()],{waiting:1,unreachable:1,sent:2,booking:3}[s])}
    ${it(e)?i`<p>
              The exchange has not confirmed this. It is sent once at most, and expires ten minutes after you signed.
            </p>
            <button @click=${()=>Yt(e)}>Send again</button>`:i`<small
            >${e.refusal?`${C(e.refusal)} It can still be sent until ten minutes after you signed.`:a}</small
          >`}
  </div>`}var D,B,O,ft,q=class extends U{constructor(){super(...arguments);p(this,O);p(this,D);p(this,B,0);this.isOld=!1}connectedCallback(){super.connectedCallback(),f(this,O,ft).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(u(this,D))}render(){return i`${v().map(ne)}
      <p role="status"><b>${Vt()}</b></p>
      ${this.isOld?i`<small>Your wallet cannot be read at the moment.</small>`:yt}`}};D=new WeakMap,B=new WeakMap,O=new WeakSet,ft=async function(){let t=document.querySelector("passkey-deposit, wallet-transfer"),s=Dt()||!k()||v().length&&et()>u(this,B)+se,o=E()||!document.hidden&&s&&(v().length||t);o&&tt(this,B,et()),this.isOld=!!o&&await rt().then(()=>!1,()=>!0),clearTimeout(u(this,D)),this.isConnected&&tt(this,D,setTimeout(()=>f(this,O,ft).call(this),o?ct:ct/10))},l([w()],q.prototype,"isOld",2),q=l([P("relay-progress")],q);export{Y as PasskeyDeposit,q as RelayProgress,R as WalletTransfer,zt as forgetNews,E as isPaying,J as pay};
