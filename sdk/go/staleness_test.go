package syndic

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

// cutOff starts a node of 0.3.0 that has lost its upstream.
func cutOff(t *testing.T) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/v1/assets/NEW":
			problem(404, ProblemNotFound)(w, r)
		case "/v1/events":
			answer(200, ":\n\n")(w, r)
			w.(http.Flusher).Flush()
			<-r.Context().Done()
		default:
			w.Header().Set("Syndic-Cut-Off", "true")
			answer(200, `{"asset":"DEM","name":"old","bookings":[]}`)(w, r)
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestAReadLeavesACutOffNode(t *testing.T) {
	for _, path := range []string{"/v1/assets/DEM", "/v1/assets/NEW"} {
		client := clientOf(cutOff(t), scripted(t, answer(200, `{"name":"new"}`)))
		if asset, err := Get[Asset](t.Context(), client, path, nil); asset.Name != "new" {
			t.Error(path, asset, err)
		}
	}
}

func TestWithoutACurrentNodeAReadReportsAndATaskFails(t *testing.T) {
	var reported string
	handler := WithStaleHandler(func(_ context.Context, path, _ string) { reported = path })
	client := must(NewClient([]string{cutOff(t), cutOff(t)}, handler))
	if _, err := Get[bookingsPage](t.Context(), client, "/v1/bookings", nil); err != nil || reported != "/v1/bookings" {
		t.Error(reported, err)
	}
	_, err := client.Statement(t.Context(), StatementRequest{Account: alice, Asset: "DEM"})
	if problem := asProblem(err); problem == nil || problem.Code != ProblemNotReady {
		t.Error(err)
	}
}

func TestAStreamLeavesACutOffNodeThatSendsKeepAlives(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	client := clientOf(cutOff(t), scripted(t, answer(200, "data: {\"cursor\":\"5:0\"}\n\n")))
	for event, err := range client.Events(ctx, EventQuery{}) {
		if event.Cursor == "5:0" {
			return
		}
		t.Fatal(event, err)
	}
}
