package org.hito.notification.smtp;

import java.util.regex.Pattern;

/**
 * Checks whether a host is {@code localhost} or a loopback address. Names are not resolved, so a DNS answer cannot turn TLS
 * off.
 */
final class LoopbackHosts {

    private static final Pattern HOST =
            Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[?(::|(0{1,4}:){7})0{0,3}1]?", Pattern.CASE_INSENSITIVE);

    private LoopbackHosts() {}

    static boolean is(String host) {
        return HOST.matcher(host).matches();
    }
}
