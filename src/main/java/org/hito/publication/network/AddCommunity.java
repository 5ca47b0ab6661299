package org.hito.publication.network;

import io.swagger.v3.oas.annotations.media.Schema;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Adds another region's Hito installation by the address of its server, and fetches its public data at once. */
@CommandRoute(
        name = "add-community",
        summary = "Add another community by the address of its server",
        page = "/communities",
        operation = "network_name",
        status = HttpStatus.CREATED,
        customPage = true,
        transactional = false)
public class AddCommunity implements InputCommand<None, AddCommunity.AddCommunityRequest, Neighbour> {

    @Schema(name = "SentCommunity")
    public record AddCommunityRequest(@Nullable String address) {}

    private final Neighbours neighbours;

    AddCommunity(Neighbours neighbours) {
        this.neighbours = neighbours;
    }

    @Override
    public Permission permission(None subject) {
        return neighbours.permission();
    }

    @Override
    public Neighbour execute(None subject, AddCommunityRequest input, InputCheck check) {
        return neighbours.name(input.address());
    }

    @Override
    public String location(Neighbour added) {
        return "/api/communities";
    }
}
