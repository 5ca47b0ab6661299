package org.hito.identity.community;

import org.hito.platform.community.CommunityProfile;
import org.hito.platform.scheduling.Scheduling;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/** Caches the community's settings in memory. Reloads them every few seconds, because another instance may have changed one. */
@Component
class CommunityProfileRefresher implements SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(CommunityProfileRefresher.class);

    private final SettingTable table;
    private final CommunityProfile profile;

    CommunityProfileRefresher(SettingTable table, CommunityProfile profile) {
        this.table = table;
        this.profile = profile;
    }

    @Override
    public void afterSingletonsInstantiated() {
        read();
    }

    @TransactionalEventListener
    void decided(SettingChanged changed) {
        read();
    }

    /** Synchronized, so that a periodic read cannot overwrite a setting that was changed while it ran. */
    private synchronized void read() {
        profile.hold(table.all());
    }

    /** A database outage is reported elsewhere. The cached values apply until it ends. */
    @Scheduled(initialDelayString = "10s", fixedDelayString = "10s", scheduler = Scheduling.FREQUENT)
    void readSafely() {
        try {
            read();
        } catch (RuntimeException e) {
            LOG.debug("The settings of the community cannot be read", e);
        }
    }
}
