package org.hito.request.web;

import java.util.Map;
import org.hito.history.LiveDiagram;
import org.hito.history.diagram.Lifecycle;
import org.hito.platform.problem.NotFound;
import org.hito.request.Request;
import org.hito.request.Requests;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;

/** A request's diagrams, and what was done at each step. They are for those who follow the request. */
@Controller
@RequestMapping("/requests/{id}/diagram")
class RequestDiagramPages {

    private final Requests requests;
    private final LiveDiagram diagrams;

    RequestDiagramPages(Requests requests, LiveDiagram diagrams) {
        this.requests = requests;
        this.diagrams = diagrams;
    }

    static Lifecycle lifecycle(Request request) {
        return new Lifecycle(
                request.type(),
                request.id(),
                request.initiative(),
                null,
                "/requests/" + request.id() + "/diagram",
                Map.of(),
                at -> true);
    }

    @GetMapping({"", "/{process}"})
    String diagram(@PathVariable String id, @PathVariable(required = false) @Nullable String process, Model model) {
        Request request = followed(id);
        model.addAttribute("it", request);
        model.addAttribute("shown", diagrams.show(lifecycle(request), process));
        return "request/diagram";
    }

    /** Renders the panel beside the diagram, or a full page if JavaScript is off. */
    @GetMapping("/{process}/steps/{element}")
    String step(
            @PathVariable String id,
            @PathVariable String process,
            @PathVariable String element,
            @RequestHeader(name = "HX-Request", required = false) @Nullable String fragment,
            Model model) {
        Lifecycle lifecycle = lifecycle(followed(id));
        model.addAttribute("step", diagrams.step(lifecycle, process, element));
        model.addAttribute("back", lifecycle.base() + "/" + process);
        return fragment == null ? "dashboard/step" : "dashboard/step :: panel(step=${step}, level=2)";
    }

    private Request followed(String id) {
        Request request = requests.visible(id);
        if (!requests.follows(request)) {
            throw new NotFound("problem.diagram-not-found");
        }
        return request;
    }
}
