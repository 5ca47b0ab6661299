package org.hito.publication.network;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.platform.Permission;

/**
 * Fetches the public data of another community (another region's Hito installation) now, instead of waiting for the
 * daily refresh.
 */
@CommandRoute(
        name = "refresh-community",
        summary = "Refresh another community's data",
        page = "/communities/{id}/read",
        operation = "network_read",
        transactional = false)
class RefreshCommunity implements ButtonCommand<NeighbourId, Neighbour> {

    private final Neighbours neighbours;

    RefreshCommunity(Neighbours neighbours) {
        this.neighbours = neighbours;
    }

    @Override
    public Permission permission(NeighbourId neighbour) {
        return neighbours.permission();
    }

    @Override
    public Neighbour execute(NeighbourId neighbour) {
        return neighbours.refresh(neighbour.id());
    }

    @Override
    public Redirect redirect(NeighbourId neighbour, Neighbour read, Redirect standard) {
        return read.trouble() == null
                ? standard.notice("publication.network.read-again", "good")
                : standard.notice("publication.network.silent-still", "warm");
    }
}
