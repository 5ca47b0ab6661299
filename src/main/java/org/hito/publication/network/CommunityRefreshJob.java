package org.hito.publication.network;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** An hourly job that fetches the data of other communities not fetched for a day. */
@Component
class CommunityRefreshJob {

    private final Neighbours neighbours;

    CommunityRefreshJob(Neighbours neighbours) {
        this.neighbours = neighbours;
    }

    @Scheduled(initialDelayString = "10m", fixedDelayString = "1h")
    void read() {
        neighbours.read();
    }
}
