package org.hito.workflow.teamwork;

import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Lets the team comment on to-dos. */
@Component
class TodoComments implements Commentable {

    private final TodoTable table;

    TodoComments(TodoTable table) {
        this.table = table;
    }

    @Override
    public String kind() {
        return "todos";
    }

    @Override
    public Optional<CommentSubject> find(UUID id) {
        return table.find(id).map(it -> new CommentSubject(kind(), id, it.initiative(), it.title(), it.path()));
    }
}
