import"./chunk-26KQFBCQ.js";import{a as Tt,d as xt,e as At,i as Pt}from"./chunk-SR4C3XZ5.js";import{c as Et}from"./chunk-ZVI2LSVQ.js";import{b as _t,c as Z}from"./chunk-WL7CYRGU.js";import"./chunk-NOSUTU5H.js";import{c as vt,e as kt}from"./chunk-LNQGKDZ5.js";import"./chunk-RCLD35I2.js";import{C as tt,a as G,e as $t,f as C,i as St,m as Ct,p as U,u as Nt,v as K,x as Wt}from"./chunk-WOLR24JJ.js";import{c}from"./chunk-7A66QWDV.js";import{a as P,c as w}from"./chunk-5KD26EHA.js";import"./chunk-XJC4FHYN.js";import{$ as gt,A as H,E as j,I as yt,N as u,_ as bt,a as l,b as m,c as h,d as ht,e as f,i,ja as D,ka as V,l as ft,n as k,na as z,o as wt,v as O}from"./chunk-6BYCCFAX.js";var Gt=6e4,Rt=11*6e4,Kt=15*6e4,It=new Map,st=new Map,et=new Set,S=()=>c.session?.address??"",T=()=>It.get(S()),Mt=()=>st.get(S())??"",Dt=()=>{st.delete(S())},$=(e=S())=>St(C[`payments ${e}`]),E=()=>$().some(({wait:e})=>e!=="booking"),_=e=>e.replace(/^./,o=>o.toUpperCase()).replace(/\.?$/,".");function x(e,o,t){let s=$(e).filter(({authorization:n})=>n!==o.authorization);t?st.set(e,t):s.push(o),C[`payments ${e}`]=JSON.stringify(s),V()}var ot=({tappedAt:e,signedAt:o})=>e!==void 0&&(!wt()||k()>e+Gt&&k()<o+Rt),Vt=e=>x(S(),{...e,tappedAt:k()});async function Jt({authorization:e,signature:o,amount:t,signedAt:s}){let n=k()>s+Rt,a=n&&await j("/v1/relays",{authorization:e,signature:o}).catch(()=>{});return!n||a&&a.state==="done"?`${u(t)} is in your cash.`:Pt(u(t))}async function nt(){let e=S();for(let t of $(e))t.wait!=="booking"&&zt(e,t,!1);let o=await H("/v1/wallet");It.set(e,o);for(let t of $(e))t.entry===void 0||t.entry>o.booked_entry||(c.session?.account||(await c.loadSession()).account)&&x(e,t,await Jt(t));return V(),o}var at=()=>document.querySelector("meta[name=vault]")?.content??c.status.vault.address;function Ft({primaryType:e,message:o},t,s){let[n,a=""]=t.split(".");if(!(e===(s?"TransferWithAuthorization":"ReceiveWithAuthorization")&&o.to.toLowerCase()===(s??at()).toLowerCase()&&o.value===String(BigInt(n+a.padEnd(6,"0")))))throw new Error("The server has prepared another payment than yours. Nothing was signed.")}async function Xt(e,o,t){return e===U?(await(await Ct(import("./passkey-KQ4T2NQH.js"))).unlock(o)).signData(t):(await $t(e,o,c.status.vault.chain_id),e.request({method:"eth_signTypedData_v4",params:[o,JSON.stringify(t)]}))}async function J(e,o,t){let s=S();Dt();let n=await kt(()=>j("/v1/relays/prepare",{amount:o,to:t}));Ft(n.typed_data,o,t);let a=await Xt(e,s,n.typed_data),{authorization:r}=n,d={authorization:r,signature:a,amount:o,to:t,signedAt:k(),wait:"waiting"};t&&(d.tappedAt=k()),x(s,d),zt(s,d,!0)}async function zt(e,o,t){if(!et.has(o.authorization)){et.add(o.authorization);for(let s=t;e===S()&&!await Qt(e,o,s);s=!1)await Tt();et.delete(o.authorization)}}async function Qt(e,o,t){let s=$(e).find(({authorization:b})=>b===o.authorization)??o;if(!t&&ot(s))return!1;let{authorization:n,signature:a,amount:r,to:d}=s,p=b=>(x(e,s,b),!0),y;try{y=await j("/v1/relays",{authorization:n,signature:a})}catch(b){return t&&b instanceof O&&b.status==="rejected"?p(_(b.message)):k()>s.signedAt+Kt?p(`We can\u2019t tell whether ${u(r)} was sent. Check what your wallet holds before you try again.`):(x(e,{...s,wait:"unreachable"}),!1)}return y.state==="failed"?p(`${_(y.message)} Your money is still in your wallet.`):y.state!=="done"?(x(e,{...s,wait:y.state,tappedAt:void 0,refusal:y.message}),!1):(await nt().catch(()=>{}),d?p(`${u(r)} was sent to ${D(d)}.`):(x(e,{...s,wait:"booking",entry:y.entry}),!0))}var Ut=3,it=e=>!!C[`words saved ${e}`],W,qt,Yt,N,F,X,A=class extends z{constructor(){super(...arguments);h(this,W);this.owner="";this.words=[];this.asked=[];this.trouble="";h(this,N,()=>this.querySelector("dialog").close());h(this,F,()=>{let t=this.words.length/Ut;this.trouble="",this.asked=Array.from({length:Ut},(s,n)=>Math.floor((n+Math.random())*t))});h(this,X,t=>{t.preventDefault();let s=[...this.querySelectorAll("input")].map(({value:a})=>a.trim().toLowerCase()),n=this.asked.find((a,r)=>s[r]!==this.words[a]);if(n!==void 0)return void(this.trouble=`Word ${n+1} is not right. Look at the words again.`);C[`words saved ${this.owner}`]="yes",m(this,N).call(this),V()})}firstUpdated(){this.querySelector("dialog").showModal()}updated(t){t.has("asked")&&this.querySelector("input")?.focus()}render(){return i`<dialog class="panel" aria-labelledby="words" @close=${()=>this.remove()}>
      <div class="money">
        <div class="bar">
          <h2 id="words">Your recovery words</h2>
          <button class="close" aria-label="Close" @click=${m(this,N)}>✕</button>
        </div>
        ${this.asked.length?f(this,W,Yt).call(this):f(this,W,qt).call(this)}
      </div>
    </dialog>`}};W=new WeakSet,qt=function(){let t=G(c.status.vault.chain_id);return i`<p>
        Write them on paper, in this order. They open your money if you lose the passkey, or if this site is gone.
        <b>Whoever has them can take it.</b> We never ask for all of them.
      </p>
      <ol class="words" translate="no">
        ${this.words.map(s=>i`<li>${s}</li>`)}
      </ol>
      <small
        >Also keep this: your cash is on ${t}, in the vault ${at()}. Never send USDC there: it would be
        lost.</small
      >
      <button class="main" @click=${it(this.owner)?m(this,N):m(this,F)}>
        I have written them down
      </button>`},Yt=function(){return i`<form @submit=${m(this,X)} @input=${()=>this.trouble=""}>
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
    </form>`},N=new WeakMap,F=new WeakMap,X=new WeakMap,l([w()],A.prototype,"asked",2),l([w()],A.prototype,"trouble",2),A=l([P("words-dialog")],A);async function Lt(e){let{words:o}=await Et(e);document.body.append(Object.assign(new A,{owner:e,words:o}))}var rt=3e3,Bt=100,Zt="0xa9059cbb",Q=()=>c.session.address,lt=()=>G(c.status.vault.chain_id),dt=()=>`Confirm ${K()===U?"with your passkey":"in your wallet"}`,ct=()=>u(Math.floor(Number(T()?.usdc??0)*100+1e-6)/100);function Ot(){let e=T();return e&&!e.relay?"The exchange cannot pay for gas at the moment. Your money is safe in your wallet.":e?.relay?.obstacle?_(e.relay.obstacle):""}var I=class extends z{constructor(){super(...arguments);this.works="";this.trouble=""}async attempt(t,s){this.works=t,this.trouble="",await s().catch(n=>this.trouble=n instanceof O?_(tt(n)):tt(n)),this.works="",E()&&this.closest(".money")?.scrollIntoView()}button(t,s,n){let a=this.works||(E()?"A payment is on its way":T()?s:"Reading your wallet\u2026");return i`<button class="main" ?disabled=${!!(a||Ot())} @click=${n}>${a||t}</button>
      <p role="alert">${this.trouble||(E()?"":Ot())}</p>`}};l([w()],I.prototype,"works",2),l([w()],I.prototype,"trouble",2);var v,ut,Ht,L,jt,q=class extends I{constructor(){super(...arguments);h(this,v);h(this,L,()=>this.attempt(dt(),()=>Lt(Q())))}connectedCallback(){super.connectedCallback(),f(this,v,ut).call(this)}render(){if(!c.status.vault.relays)return i`<p>This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app.</p>`;if(!it(Q()))return i`<h2>First, save your recovery words</h2>
        <p>Nobody can reset a passkey. If you lose it, only these twelve words get your money back.</p>
        <button class="main" ?disabled=${!!this.works} @click=${m(this,L)}>
          ${this.works||"Show my recovery words"}
        </button>
        <p role="alert">${this.trouble}</p>`;let{usdc:t="0",relay:s}=T()??{},n=Number(s?.minimum??0),a=Number(t)?Number(t)<n?"Less than the minimum":"":"Waiting for USDC to arrive",r=Nt().find(Wt),d=vt(this.access??""),p=s&&!s.obstacle&&this.access!==void 0&&!d;return i`${p?f(this,v,Ht).call(this):""}
      <p>
        Your wallet holds <b>${T()?ct():"\u2026"}</b>. ${n?`The minimum is ${u(n)}.`:""}
      </p>
      ${this.button(`Deposit ${ct()}`,d?"You can\u2019t deposit":a,()=>this.attempt(dt(),()=>J(U,t)))}
      <small>
        <button class="plain link" @click=${m(this,L)}>Show my recovery words</button>
        ${r?i` · <button class="plain link" @click=${()=>f(this,v,jt).call(this,r)}>Get ${Bt} test USDC</button>`:""}
      </small>`}};v=new WeakSet,ut=async function(){this.access=(await H("/v1/access").catch(()=>{}))?.code,this.access===void 0&&this.isConnected&&setTimeout(()=>f(this,v,ut).call(this),rt)},Ht=function(){let t=_t(Q());return i`<p>Send <b>USDC on ${lt()}</b> to your address. Nothing else counts here, and you need no ETH.</p>
      <wallet-address address=${t}></wallet-address>`},L=new WeakMap,jt=function(t){let s=[Q().slice(2),(Bt*1e6).toString(16)].map(a=>a.padStart(64,"0")),n={to:c.status.vault.usdc,data:Zt+s.join("")};return this.attempt("Getting test USDC\u2026",async()=>{await t.request({method:"eth_requestAccounts"}),await t.request({method:"eth_sendTransaction",params:[n]})})},l([w()],q.prototype,"access",2),q=l([P("passkey-deposit")],q);var R=class extends I{constructor(){super(...arguments);this.to=""}render(){let{usdc:t="0",relay:s}=T()??{},[n,a]=[this.to.trim(),this.amount??(Number(t)?yt(t):"")],[r,d,p]=[gt(a)??0,Number(t),Number(s?.minimum??0)],y=[[!d,"Your wallet is empty"],[!n,"Enter an address"],[!Z(n),"This is no valid address"],[!r,"Enter an amount"],[r>d,"Your wallet holds less"],[r<p&&r<d,"Less than the minimum"],[!K(),"Open the wallet first"]],b=g=>{g.preventDefault(),this.attempt(dt(),async()=>{await J(K(),bt(r),n),[this.to,this.amount]=["",void 0]})},pt=({target:g})=>g.value;return i`<form @submit=${b}>
      <p>Your wallet holds <b>${T()?ct():"\u2026"}</b>. To send your cash, withdraw it first.</p>
      <label for="recipient"><b>Address on ${lt()}</b></label>
      <input
        type="text"
        id="recipient"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        placeholder="0x…"
        .value=${this.to}
        ?disabled=${!!this.works}
        @input=${g=>this.to=pt(g)}
      />
      ${Z(n)?i`<small>Check all of it: <code translate="no">${n}</code></small>`:""}
      <label for="usdc"><b>Amount in USDC</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${a}
        ?disabled=${!!this.works}
        @input=${g=>this.amount=pt(g)}
      />
      <small>
        The address must accept USDC on ${lt()}. This cannot be undone.
        ${p?`The minimum is ${u(p)}, or all that your wallet holds.`:""}
      </small>
      ${this.button(`Send ${u(r)} to ${D(n)}`,y.find(([g])=>g)?.[1])}
    </form>`}};l([w()],R.prototype,"to",2),l([w()],R.prototype,"amount",2),R=l([P("wallet-transfer")],R);function te(e){let{amount:o,to:t,wait:s}=e,n=["Signed","The exchange sends it","The network confirms"],a={waiting:"This takes a few seconds. Keep this page open.",sent:"This takes a few seconds.",unreachable:"The exchange cannot send it at the moment. This page keeps trying. It is sent once at most.",booking:"It arrives by itself. You can close this page."}[s];return i`<div class="payment">
    <h2>${t?`Sending ${u(o)} to ${D(t)}`:`Depositing ${u(o)}`}</h2>
    ${xt(t?n:[...n,At()],{waiting:1,unreachable:1,sent:2,booking:3}[s])}
    ${ot(e)?i`<p>
              The exchange has not confirmed this. It is sent once at most, and expires ten minutes after you signed.
            </p>
            <button @click=${()=>Vt(e)}>Send again</button>`:i`<small
            >${e.refusal?`${_(e.refusal)} It can still be sent until ten minutes after you signed.`:a}</small
          >`}
  </div>`}var M,B,mt,Y=class extends z{constructor(){super(...arguments);h(this,B);h(this,M);this.isOld=!1}connectedCallback(){super.connectedCallback(),f(this,B,mt).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,M))}render(){return i`${$().map(te)}
      <p role="status"><b>${Mt()}</b></p>
      ${this.isOld?i`<small>Your wallet cannot be read at the moment.</small>`:ft}`}};M=new WeakMap,B=new WeakSet,mt=async function(){let t=E()||!document.hidden&&($().length||document.querySelector("passkey-deposit, wallet-transfer"));this.isOld=!!t&&await nt().then(()=>!1,()=>!0),clearTimeout(m(this,M)),this.isConnected&&ht(this,M,setTimeout(()=>f(this,B,mt).call(this),t?rt:rt/10))},l([w()],Y.prototype,"isOld",2),Y=l([P("relay-progress")],Y);export{q as PasskeyDeposit,Y as RelayProgress,R as WalletTransfer,Dt as forgetNews,E as isPaying,J as pay};
