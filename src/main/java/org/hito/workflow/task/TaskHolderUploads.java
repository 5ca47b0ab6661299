package org.hito.workflow.task;

import java.util.UUID;
import org.hito.initiative.document.UploadGrant;
import org.springframework.stereotype.Component;

/** Lets a user who has a task in an initiative upload files to it. */
@Component
class TaskHolderUploads implements UploadGrant {

    private final MyTasks myTasks;

    TaskHolderUploads(MyTasks myTasks) {
        this.myTasks = myTasks;
    }

    @Override
    public boolean mayUpload(UUID initiative) {
        return myTasks.holdsTaskIn(initiative);
    }
}
