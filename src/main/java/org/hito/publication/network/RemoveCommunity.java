package org.hito.publication.network;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/** Removes another community from the comparison. */
@CommandRoute(
        name = "remove-community",
        summary = "Remove another community",
        page = "/communities/{id}/remove",
        api = "DELETE /api/communities/{id}",
        operation = "network_remove",
        status = HttpStatus.NO_CONTENT,
        notice = "publication.network.removed")
class RemoveCommunity implements ButtonCommand<NeighbourId, None> {

    private final Neighbours neighbours;

    RemoveCommunity(Neighbours neighbours) {
        this.neighbours = neighbours;
    }

    @Override
    public Permission permission(NeighbourId neighbour) {
        return neighbours.permission();
    }

    @Override
    public None execute(NeighbourId neighbour) {
        neighbours.remove(neighbour.id());
        return None.NONE;
    }
}
