package org.hito.workflow.external;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.command.NotACommand;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * Implements the endpoints of Camunda 7's REST API that its external task clients need, so that workers outside Hito
 * can fetch and complete tasks.
 */
@RestController
@RequestMapping("/api/engine/external-task")
@ApiTag(ApiSubject.EXTERNAL_TASKS)
@NotACommand(NotACommand.Reason.TASK)
class ExternalTaskApi {

    private final CurrentWorker worker;
    private final TaskFetcher fetcher;
    private final LongPolling polling;
    private final WorkerReports reports;

    ExternalTaskApi(CurrentWorker worker, TaskFetcher fetcher, LongPolling polling, WorkerReports reports) {
        this.worker = worker;
        this.fetcher = fetcher;
        this.polling = polling;
        this.reports = reports;
    }

    /** Runs before the body is read, so that another token gets 403 whatever it sends. */
    @ModelAttribute
    void requireWorkerToken() {
        worker.grant();
    }

    @Operation(summary = "Fetch and lock external tasks of the token's topics")
    @PostMapping("/fetchAndLock")
    List<LockedExternalTask> fetchAndLock(@RequestBody FetchAndLockRequest body) {
        return polling.await(body.maxWait(), () -> fetcher.fetch(body));
    }

    @Operation(summary = "Lock an external task by its id")
    @PostMapping("/{id}/lock")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void lock(@PathVariable String id, @RequestBody WorkerReports.LockExternalTask body) {
        reports.lock(id, body);
    }

    @Operation(summary = "Complete an external task with its results")
    @PostMapping("/{id}/complete")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void complete(@PathVariable String id, @RequestBody WorkerReports.CompleteExternalTask body) {
        reports.complete(id, body);
    }

    @Operation(summary = "Report that an external task failed")
    @PostMapping("/{id}/failure")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void failure(@PathVariable String id, @RequestBody WorkerReports.ExternalTaskFailure body) {
        reports.failure(id, body);
    }

    @Operation(summary = "Report a business error of an external task")
    @PostMapping("/{id}/bpmnError")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void bpmnError(@PathVariable String id, @RequestBody WorkerReports.ExternalTaskBpmnError body) {
        reports.bpmnError(id, body);
    }

    @Operation(summary = "Extend the lock on an external task")
    @PostMapping("/{id}/extendLock")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void extendLock(@PathVariable String id, @RequestBody WorkerReports.ExtendExternalTaskLock body) {
        reports.extendLock(id, body);
    }

    @Operation(summary = "Release an external task for other workers")
    @PostMapping("/{id}/unlock")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void unlock(@PathVariable String id) {
        reports.unlock(id);
    }
}
