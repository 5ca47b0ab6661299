package org.hito.workflow.logic;

import org.camunda.bpm.engine.impl.persistence.deploy.cache.CacheFactory;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.commons.utils.cache.Cache;
import org.camunda.commons.utils.cache.ConcurrentLruCache;
import org.hito.workflow.region.ConnectedModel;

/** Makes every model that the engine returns a {@link ConnectedModel}. */
class ConnectedModels implements CacheFactory {

    @Override
    public <T> Cache<String, T> createCache(int capacity) {
        return new ConcurrentLruCache<>(capacity) {
            @Override
            public void put(String key, T value) {
                if (value instanceof BpmnModelInstance model) {
                    ConnectedModel.connect(model);
                }
                super.put(key, value);
            }
        };
    }
}
