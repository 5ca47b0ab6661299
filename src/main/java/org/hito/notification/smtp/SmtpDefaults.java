package org.hito.notification.smtp;

import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/** The Jakarta Mail properties that apply unless the operator sets them in {@code spring.mail.properties}. */
final class SmtpDefaults {

    private static final int IMPLICIT_TLS_PORT = 465;

    /** How Hito signs in to the mail server. */
    enum Login {
        NONE,
        PASSWORD,
        OAUTH2
    }

    private SmtpDefaults() {}

    /**
     * Returns the explicit properties together with the defaults that they do not override.
     *
     * @param protocol {@code smtp} or {@code smtps}; Jakarta Mail reads only the properties that carry this name
     */
    static Properties complete(Properties explicit, String protocol, String host, int port, Login login) {
        String prefix = "mail." + protocol + ".";
        Properties all = new Properties();
        all.putAll(explicit);
        // Jakarta Mail would wait for a silent server forever.
        all.putIfAbsent(prefix + "connectiontimeout", "10000");
        all.putIfAbsent(prefix + "timeout", "20000");
        all.putIfAbsent(prefix + "writetimeout", "20000");
        if (login == Login.OAUTH2) {
            all.putIfAbsent(prefix + "auth.mechanisms", "XOAUTH2");
        }
        if (port == IMPLICIT_TLS_PORT) {
            all.putIfAbsent(prefix + "ssl.enable", "true");
        }
        boolean tlsOptional = login == Login.NONE || LoopbackHosts.is(host);
        if (tlsOptional && protocol.equals("smtp") && !configuresTls(all, prefix)) {
            // The certificate of a relay or a local server is often self-signed. Checking it protects nothing,
            // because the same server may be used without TLS.
            all.put(prefix + "ssl.trust", "*");
            all.put(prefix + "ssl.checkserveridentity", "false");
        }
        // Jakarta Mail ignores both STARTTLS properties on a connection that is already encrypted.
        all.putIfAbsent(prefix + "starttls.enable", "true");
        // "required" implies "enable", so it would override an explicit "enable=false".
        if (!tlsOptional && !"false".equalsIgnoreCase(all.getProperty(prefix + "starttls.enable"))) {
            all.putIfAbsent(prefix + "starttls.required", "true");
        }
        return all;
    }

    private static boolean configuresTls(Map<Object, Object> properties, String prefix) {
        return properties.keySet().stream()
                .map(String::valueOf)
                .anyMatch(key ->
                        Stream.of("ssl.", "starttls.", "socketFactory").anyMatch(it -> key.startsWith(prefix + it)));
    }
}
