package org.hito.identity.community;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.hito.platform.CommunityProfile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/** Keeps in memory what the community has decided; looks again every few seconds, because another copy of Hito may have taken a decision. */
@Component
class ProfileKeeper implements SmartInitializingSingleton, DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(ProfileKeeper.class);
    private static final int EVERY_SECONDS = 10;

    private final SettingTable table;
    private final CommunityProfile profile;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "community-profile");
        thread.setDaemon(true);
        return thread;
    });

    ProfileKeeper(SettingTable table, CommunityProfile profile) {
        this.table = table;
        this.profile = profile;
    }

    @Override
    public void afterSingletonsInstantiated() {
        read();
        clock.scheduleWithFixedDelay(this::readSafely, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
    }

    @TransactionalEventListener
    void decided(SettingChanged changed) {
        read();
    }

    private void read() {
        profile.hold(table.all());
    }

    /** A database that is away is told by others; until it is back what was known holds. */
    private void readSafely() {
        try {
            read();
        } catch (RuntimeException e) {
            LOG.debug("The settings of the community cannot be read", e);
        }
    }

    @Override
    public void destroy() {
        clock.shutdownNow();
    }
}
