package org.hito.workflow.logic;

import org.camunda.bpm.engine.impl.persistence.deploy.cache.CacheFactory;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.commons.utils.cache.Cache;
import org.camunda.commons.utils.cache.ConcurrentLruCache;
import org.hito.workflow.validation.ConnectedModel;

/**
 * Creates Camunda's model caches. They pass each BPMN model through {@link ConnectedModel}, so that its nodes list their
 * incoming and outgoing flows correctly.
 */
class ConnectedModelCacheFactory implements CacheFactory {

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
