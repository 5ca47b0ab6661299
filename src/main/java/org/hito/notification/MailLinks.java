package org.hito.notification;

import org.hito.platform.community.PublicUrl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * The start of the links in mails. While a real installation does not know its public address, mail waits, and its links
 * start with a placeholder that is replaced when it is sent.
 */
@Component
class MailLinks {

    /** Permanent, because waiting mails store it. */
    static final String PLACEHOLDER = "https://public-url.invalid";

    private static final Logger LOG = LoggerFactory.getLogger(MailLinks.class);

    private final String base;

    MailLinks(PublicUrl publicUrl) {

        this.base = publicUrl.mailWaits() ? PLACEHOLDER : publicUrl.of("");
        if (publicUrl.mailWaits()) {
            LOG.warn("Mail waits until {} is set to the address at which people reach Hito", PublicUrl.SETTING);
        }
    }

    String of(String path) {
        return base + path;
    }
}
