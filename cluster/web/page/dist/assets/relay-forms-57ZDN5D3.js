import"./chunk-NGK6YJUF.js";import{c as Ut}from"./chunk-G5KPPTUJ.js";import{b as Dt,c as dt}from"./chunk-DJAVFXOG.js";import"./chunk-BRJI2KEC.js";import{C as w,Ca as zt,Ga as ct,K as At,L as _t,Na as p,S as B,Za as Yt,a as i,ba as u,c as St,d as W,f as $,fa as Ct,g as A,h as Tt,ia as Pt,j as lt,ja as Z,k as Y,l as q,m as L,ma as Et,na as Wt,o as J,oa as Nt,pa as Rt,qa as It,r as X,ra as Mt,ta as O,u as Q,y as xt,ya as Vt,za as tt}from"./chunk-FYVAVWCG.js";import{a as c,b as f,c as y,d as it,e as g,g as l,h as e,i as E,l as kt,t as z}from"./chunk-L5WODPR3.js";var se=6e4,Lt=11*6e4,oe=15*6e4,Bt=new Map,ut=new Map,mt=new Set,_=()=>u.session?.address??"",k=()=>Bt.get(_()),Ot=()=>ut.get(_())??"",Ht=()=>{ut.delete(_())},v=(s=_())=>kt(E[`payments ${s}`]),R=()=>v().some(({wait:s})=>s!=="booking"),N=s=>s.replace(/^./,n=>n.toUpperCase()).replace(/\.?$/,".");function C(s,n,t){let o=v(s).filter(({authorization:a})=>a!==n.authorization);t?ut.set(s,t):o.push(n),E[`payments ${s}`]=JSON.stringify(o),q()}var pt=({tappedAt:s,signedAt:n})=>s!==void 0&&(!Tt()||A()>s+se&&A()<n+Lt),jt=s=>C(_(),{...s,tappedAt:A()});async function ae({authorization:s,signature:n,amount:t,signedAt:o}){let a=A()>o+Lt,r=a&&await Q("/v1/relays",{authorization:s,signature:n}).catch(()=>{});return!a||r&&r.state==="done"?e(l`${w(t)} is in your cash.`):It(w(t))}async function et(){let s=_();for(let t of v(s))t.wait!=="booking"&&Gt(s,t,!1);let n=await X("/v1/wallet");Bt.set(s,n);for(let t of v(s))t.entry===void 0||t.entry>n.booked_entry||(u.session?.account||(await u.loadSession()).account)&&C(s,t,await ae(t));return q(),n}var ht=()=>document.querySelector("meta[name=vault]")?.content??u.status.vault.address;function ne({primaryType:s,message:n},t,o){let[a,r=""]=t.split(".");if(!(s===(o?"TransferWithAuthorization":"ReceiveWithAuthorization")&&n.to.toLowerCase()===(o??ht()).toLowerCase()&&n.value===String(BigInt(a+r.padEnd(6,"0")))))throw new Error(e("The server has prepared another payment than yours. Nothing was signed."))}async function re(s,n,t){return s===O?(await(await Mt(import("./passkey-BQCFWVQS.js"))).unlock(n)).signData(t):(await Et(s,n,u.status.vault.chain_id),s.request({method:"eth_signTypedData_v4",params:[n,JSON.stringify(t)]}))}async function st(s,n,t){let o=_();Ht();let a=await Pt(()=>Q("/v1/relays/prepare",{amount:n,to:t}));ne(a.typed_data,n,t);let r=await re(s,o,a.typed_data),{authorization:d}=a,m={authorization:d,signature:r,amount:n,to:t,signedAt:A(),wait:"waiting"};t&&(m.tappedAt=A()),C(o,m),Gt(o,m,!0)}async function Gt(s,n,t){if(!mt.has(n.authorization)){mt.add(n.authorization);for(let o=t;s===_()&&!await ie(s,n,o);o=!1)await Wt();mt.delete(n.authorization)}}async function ie(s,n,t){let o=v(s).find(({authorization:S})=>S===n.authorization)??n;if(!t&&pt(o))return!1;let{authorization:a,signature:r,amount:d,to:m}=o,b=S=>(C(s,o,S),!0),h;try{h=await Q("/v1/relays",{authorization:a,signature:r})}catch(S){return t&&S instanceof J&&S.status==="rejected"?b(N(S.message)):A()>o.signedAt+oe?b(e(l`We can’t tell whether ${w(d)} was sent. Check what your wallet holds before you try again.`)):(C(s,{...o,wait:"unreachable"}),!1)}return h.state==="failed"?b(`${N(Y(h.code,h.message))} ${e("Your money is still in your wallet.")}`):h.state!=="done"?(C(s,{...o,wait:h.state,tappedAt:void 0,refusal:h.message&&Y(h.code,h.message)}),!1):(await et().catch(()=>{}),m?b(e(l`${w(d)} was sent to ${B(m)}.`)):(C(s,{...o,wait:"booking",entry:h.entry}),!0))}var Kt=3,ft=s=>!!E[`words saved ${s}`],M,Ft,Jt,I,ot,at,P=class extends L{constructor(){super(...arguments);y(this,M);this.owner="";this.words=[];this.asked=[];this.trouble="";y(this,I,()=>this.querySelector("dialog").close());y(this,ot,()=>{let t=this.words.length/Kt;this.trouble="",this.asked=Array.from({length:Kt},(o,a)=>Math.floor((a+Math.random())*t))});y(this,at,t=>{t.preventDefault();let o=[...this.querySelectorAll("input")].map(({value:r})=>r.trim().toLowerCase()),a=this.asked.find((r,d)=>o[d]!==this.words[r]);if(a!==void 0)return void(this.trouble=e(l`Word ${a+1} is not right. Look at the words again.`));E[`words saved ${this.owner}`]="yes",f(this,I).call(this),q()})}firstUpdated(){this.querySelector("dialog").showModal()}updated(t){t.has("asked")&&this.querySelector("input")?.focus()}render(){return i`<dialog class="panel" aria-labelledby="words" @close=${()=>this.remove()}>
      <div class="money">
        <div class="bar">
          <h2 id="words">${e("Your recovery words")}</h2>
          <button class="close" aria-label=${e("Close")} @click=${f(this,I)}>✕</button>
        </div>
        ${this.asked.length?g(this,M,Jt).call(this):g(this,M,Ft).call(this)}
      </div>
    </dialog>`}};M=new WeakSet,Ft=function(){let t=Z(u.status.vault.chain_id);return i`<p>
        ${p(e("Write them on paper, in this order. They open your money if you lose the passkey, or if this site is gone."))}
        <b>${p(e("Whoever has them can take it."))}</b>
        ${p(e("We never ask for all of them."))}
      </p>
      <ol class="words" translate="no">
        ${this.words.map(o=>i`<li>${o}</li>`)}
      </ol>
      <small
        >${e(l`Also keep this: your cash is on ${t}, in the vault ${ht()}. Never send USDC there: it would be lost.`)}</small
      >
      <button class="main" @click=${ft(this.owner)?f(this,I):f(this,ot)}>
        ${e("I have written them down")}
      </button>`},Jt=function(){return i`<form @submit=${f(this,at)} @input=${()=>this.trouble=""}>
      <p>${p(e("Enter these words from your copy."))}</p>
      ${this.asked.map(t=>i`<label for="word-${t}"><b>${e(l`Word ${t+1}`)}</b></label>
            <input
              type="text"
              id="word-${t}"
              autocomplete="off"
              autocapitalize="none"
              autocorrect="off"
              spellcheck="false"
            />`)}
      <button class="main">${e("Confirm")}</button>
      <button type="button" @click=${()=>this.asked=[]}>${e("Show the words again")}</button>
      <p class="note" role="alert">${p(this.trouble)}</p>
    </form>`},I=new WeakMap,ot=new WeakMap,at=new WeakMap,c([$()],P.prototype,"asked",2),c([$()],P.prototype,"trouble",2),P=c([W("words-dialog")],P);async function Xt(s){let{words:n}=await Ut(s);document.body.append(Object.assign(new P,{owner:s,words:n}))}var wt=3e3,le=15e3,Qt=100,de="0xa9059cbb",nt=()=>u.session.address,rt=()=>Z(u.status.vault.chain_id),yt=()=>tt()===O?e("Confirm with your passkey"):e("Confirm in your wallet"),bt=()=>w(Math.floor(Number(k()?.usdc??0)*100+1e-6)/100);function Zt(){let s=k();return s&&!s.relay?e("The exchange cannot pay for gas at the moment. Your money is safe in your wallet."):s?.relay?.obstacle?N(Y("relayer_unavailable",s.relay.obstacle)):""}var U=class extends L{constructor(){super(...arguments);this.works="";this.trouble=""}async attempt(t,o){this.works=t,this.trouble="",await o().catch(a=>this.trouble=a instanceof J?N(ct(a)):ct(a)),this.works="",R()&&this.closest(".money")?.scrollIntoView()}button(t,o,a){let r=this.works||(R()?e("A payment is on its way"):k()?o:e("Reading your wallet\u2026"));return i`<button class="main" ?disabled=${!!(r||Zt())} @click=${a}>${r||t}</button>
      <p role="alert">${this.trouble||(R()?"":Zt())}</p>`}};c([$()],U.prototype,"works",2),c([$()],U.prototype,"trouble",2);var x,gt,te,G,ee,H=class extends U{constructor(){super(...arguments);y(this,x);y(this,G,()=>this.attempt(yt(),()=>Xt(nt())))}connectedCallback(){super.connectedCallback(),g(this,x,gt).call(this)}render(){if(!u.status.vault.relays)return i`<p>
        ${p(e("This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app."))}
      </p>`;if(!ft(nt()))return i`<h2>${e("First, save your recovery words")}</h2>
        <p>
          ${p(e("Nobody can reset a passkey. If you lose it, only these twelve words get your money back."))}
        </p>
        <button class="main" ?disabled=${!!this.works} @click=${f(this,G)}>
          ${this.works||e("Show my recovery words")}
        </button>
        <p role="alert">${p(this.trouble)}</p>`;let{usdc:t="0",relay:o}=k()??{},a=Number(o?.minimum??0),r=Number(t)?Number(t)<a?e("Less than the minimum"):"":e("Waiting for USDC to arrive"),d=Vt().find(zt),m=Ct(this.access??""),b=o&&!o.obstacle&&this.access!==void 0&&!m;return i`${b?g(this,x,te).call(this):""}
      <p>
        ${z(l`Your wallet holds ${i`<b>${k()?bt():"\u2026"}</b>`}.`)}
        ${a?e(l`The minimum is ${w(a)}.`):""}
      </p>
      ${this.button(e(l`Deposit ${bt()}`),m?e("You can\u2019t deposit"):r,()=>this.attempt(yt(),()=>st(O,t)))}
      <small>
        <button class="plain link" @click=${f(this,G)}>${e("Show my recovery words")}</button>
        ${d?i` · <button class="plain link" @click=${()=>g(this,x,ee).call(this,d)}>${e(l`Get ${Qt} test USDC`)}</button>`:""}
      </small>`}};x=new WeakSet,gt=async function(){this.access=(await X("/v1/access").catch(()=>{}))?.code,this.access===void 0&&this.isConnected&&setTimeout(()=>g(this,x,gt).call(this),wt)},te=function(){let t=Dt(nt());return i`<p>
        ${p(rt(),z(l`Send ${i`<b>${e(l`USDC on ${rt()}`)}</b>`} to your address. Nothing else counts here, and you need no ETH.`))}
      </p>
      <wallet-address address=${t}></wallet-address>`},G=new WeakMap,ee=function(t){let o=[nt().slice(2),(Qt*1e6).toString(16)].map(r=>r.padStart(64,"0")),a={to:u.status.vault.usdc,data:de+o.join("")};return this.attempt(e("Getting test USDC\u2026"),async()=>{await t.request({method:"eth_requestAccounts"}),await t.request({method:"eth_sendTransaction",params:[a]})})},c([$()],H.prototype,"access",2),H=c([W("passkey-deposit")],H);var D=class extends U{constructor(){super(...arguments);this.to=""}render(){let{usdc:t="0",relay:o}=k()??{},[a,r]=[this.to.trim(),this.amount??(Number(t)?xt(t):"")],[d,m,b]=[_t(r)??0,Number(t),Number(o?.minimum??0)],h=[[!m,e("Your wallet is empty")],[!a,e("Enter an address")],[!dt(a),e("This is no valid address")],[!d,e("Enter an amount")],[d>m,e("Your wallet holds less")],[d<b&&d<m,e("Less than the minimum")],[!tt(),e("Open the wallet first")]],S=T=>{T.preventDefault(),this.attempt(yt(),async()=>{await st(tt(),At(d),a),[this.to,this.amount]=["",void 0]})},vt=({target:T})=>T.value;return i`<form @submit=${S}>
      <p>
        ${z(l`Your wallet holds ${i`<b>${k()?bt():"\u2026"}</b>`}. To send your cash, withdraw it first.`)}
      </p>
      <label for="recipient"><b>${e(l`Address on ${rt()}`)}</b></label>
      <input
        type="text"
        id="recipient"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        placeholder="0x…"
        .value=${this.to}
        ?disabled=${!!this.works}
        @input=${T=>this.to=vt(T)}
      />
      ${dt(a)?i`<small>${z(l`Check all of it: ${i`<code translate="no">${a}</code>`}`)}</small>`:""}
      <label for="usdc"><b>${e("Amount in USDC")}</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${r}
        ?disabled=${!!this.works}
        @input=${T=>this.amount=vt(T)}
      />
      <small>
        ${e(l`The address must accept USDC on ${rt()}. This cannot be undone.`)}
        ${b?e(l`The minimum is ${w(b)}, or all that your wallet holds.`):""}
      </small>
      ${this.button(e(l`Send ${w(d)} to ${B(a)}`),h.find(([T])=>T)?.[1])}
    </form>`}};c([$()],D.prototype,"to",2),c([$()],D.prototype,"amount",2),D=c([W("wallet-transfer")],D);function ce(s){let{amount:n,to:t,wait:o}=s,a=[e("Signed"),e("The exchange sends it"),e("The network confirms")],r={waiting:e("This takes a few seconds. Keep this page open."),sent:e("This takes a few seconds."),unreachable:e("The exchange cannot send it at the moment. This page keeps trying. It is sent once at most."),booking:e("It arrives by itself. You can close this page.")}[o];return i`<div class="payment">
    <h2>
      ${t?e(l`Sending ${w(n)} to ${B(t)}`):e(l`Depositing ${w(n)}`)}
    </h2>
    ${Nt(t?a:[...a,Rt()],{waiting:1,unreachable:1,sent:2,booking:3}[o])}
    ${pt(s)?i`<p>
              ${p(e("The exchange has not confirmed this. It is sent once at most, and expires ten minutes after you signed."))}
            </p>
            <button @click=${()=>jt(s)}>${e("Send again")}</button>`:i`<small
            >${s.refusal?`${N(s.refusal)} ${e("It can still be sent until ten minutes after you signed.")}`:r}</small
          >`}
  </div>`}var V,K,F,$t,j=class extends L{constructor(){super(...arguments);y(this,F);y(this,V);y(this,K,0);this.isOld=!1}connectedCallback(){super.connectedCallback(),g(this,F,$t).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,V))}render(){return i`${v().map(ce)}
      <p role="status"><b>${Ot()}</b></p>
      ${this.isOld?i`<small>${p(e("Your wallet cannot be read at the moment."))}</small>`:St}`}};V=new WeakMap,K=new WeakMap,F=new WeakSet,$t=async function(){let t=document.querySelector("passkey-deposit, wallet-transfer"),o=Yt()||!k()||v().length&&lt()>f(this,K)+le,a=R()||!document.hidden&&o&&(v().length||t);a&&it(this,K,lt()),this.isOld=!!a&&await et().then(()=>!1,()=>!0),clearTimeout(f(this,V)),this.isConnected&&it(this,V,setTimeout(()=>g(this,F,$t).call(this),a?wt:wt/10))},c([$()],j.prototype,"isOld",2),j=c([W("relay-progress")],j);export{H as PasskeyDeposit,j as RelayProgress,D as WalletTransfer,Ht as forgetNews,R as isPaying,st as pay,v as payments,et as readWallet,k as walletView};
