import './frame';
import '../../views/dns/webview/main';
